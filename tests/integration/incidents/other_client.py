#!/usr/bin/env python3
"""Connects to a broker from 127.0.0.9, an address that neither Ballast nor kcat uses.

other_client.py HOST:PORT leak   opens 45 connections, and holds them until it is killed
other_client.py HOST:PORT ask    prints "connected" if the broker answers an ApiVersions request
"""

import signal
import socket
import struct
import sys

API_VERSIONS = struct.pack(">ihhih", 10, 18, 0, 0, -1)


def connect(address):
    host, port = address.split(":")
    return socket.create_connection((host, int(port)), timeout=10, source_address=("127.0.0.9", 0))


def main():
    address, action = sys.argv[1:]
    connections = [connect(address) for _ in range(45 if action == "leak" else 1)]
    if action == "leak":
        signal.pause()
    connections[0].sendall(API_VERSIONS)
    if not connections[0].recv(4):
        sys.exit("the broker closed the connection")
    print("connected")


if __name__ == "__main__":
    main()
