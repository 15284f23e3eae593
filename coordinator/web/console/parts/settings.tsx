import type { BrokerSetting } from "api";
import type { VNode } from "preact";
import { Table } from "./table";

const SOURCES = {
  topic: "this topic",
  broker: "dynamic, one broker",
  cluster: "dynamic, all brokers",
  file: "server.properties",
  default: "default",
};
const UNITS: Record<string, Record<string, number>> = {
  ms: { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000 },
  bytes: { TiB: 2 ** 40, GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10 },
};

/** Returns the value with the largest unit that expresses it exactly, such as 7d. */
export function withUnit({ name, value }: BrokerSetting): string {
  const number = Number(value);
  const units = Number.isSafeInteger(number) && number > 0 && UNITS[name.slice(name.lastIndexOf(".") + 1)];
  const unit = Object.entries(units || {}).find(([, factor]) => number % factor === 0);
  return unit ? `${number / unit[1]}${unit[0]}` : (value ?? "");
}

function settingText(setting: BrokerSetting): string {
  if (setting.is_secret) return "(hidden)";
  const short = withUnit(setting);
  return short && short !== setting.value ? `${setting.value} (${short})` : short;
}

export function SettingTable({
  settings,
  step,
  empty,
}: {
  settings: BrokerSetting[];
  step?: number;
  empty?: string;
}): VNode {
  const rank = ({ source }: BrokerSetting): number => Object.keys(SOURCES).indexOf(source);
  return (
    <Table
      rows={settings.toSorted((a, b) => rank(a) - rank(b))}
      step={step}
      empty={empty}
      columns={[
        ["Key", (one) => one.name, "short"],
        ["Value", settingText, "mono"],
        ["Source", (one) => SOURCES[one.source], "short"],
      ]}
    />
  );
}
