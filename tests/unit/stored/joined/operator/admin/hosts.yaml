hosts:
  a: {address: 10.77.0.1, rack: r1}
  b: {address: 10.77.0.2, rack: r2}
  c: {address: 10.77.0.3, rack: r3}
coordinator: a
