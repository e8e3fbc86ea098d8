/** Evaluates `NO_PROXY`: domains with their subdomains, IP addresses, optional ports, CIDR ranges and `*`. */
import { BlockList, isIP, isIPv6 } from 'node:net';

/** @param host in lower case, and without the brackets of an IPv6 address */
export function matchesNoProxy(noProxy: string, host: string, port: number): boolean {
  const entries = noProxy.toLowerCase().match(/[^\s,]+/g) ?? [];
  return entries.some((entry) => {
    const [, name = entry, entryPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
    if (Number(entryPort) !== port) return false;
    if (name === '*') return true;
    if (isIP(host) !== 0) return isInRange(host, name.replace(/[[\]]/g, ''));
    return `.${host}`.endsWith(`.${name.replace(/^\*?\./, '')}`);
  });
}

function isInRange(address: string, range: string): boolean {
  const family = isIPv6(address) ? 'ipv6' : 'ipv4';
  const maxBits = isIPv6(address) ? 128 : 32;
  const [, network = range, bits = maxBits] = /^(.*)\/(\d+)$/.exec(range) ?? [];
  if (isIP(network) !== isIP(address) || Number(bits) > maxBits) return false;
  const ranges = new BlockList();
  ranges.addSubnet(network, Number(bits), family);
  return ranges.check(address, family);
}
