// These are the globals of page.js, which draws the overview and is loaded first, and of live.js.

/** Rejects with an error whose `refused` is true if the coordinator certainly changed nothing. */
declare function ask<T>(path: string, options?: RequestInit): Promise<T>;
declare function pageSecret(): string;
declare function logOut(): Promise<void>;
declare function byId(id: string): HTMLElement;
declare function seconds(value: number): string;
declare function size(bytes: number): string;
declare function plural(count: number, one: string, many?: string): string;
declare function operationState(operation: { state: string; code?: string }): string;
declare const latest: {
  snapshot: {
    health: import("api").Health;
    cluster: import("api").Cluster;
    nodes: { role: string }[];
    operation: import("api").Operation | null;
  } | null;
};

declare module "*.css";
