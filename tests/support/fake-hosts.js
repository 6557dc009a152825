import dns from "node:dns";

// Preloaded into a server under test, whose probes of its tunnel must reach the local stand-in and no real resolver.
const { lookup } = dns;
dns.lookup = (name, ...rest) => {
  if (name !== "tunnel.example") return lookup(name, ...rest);
  process.stdout.write(`Looked up ${name}\n`);
  return lookup("127.0.0.1", ...rest);
};
