/** IPv4 and IPv6 addresses and their ranges. */
import ipaddr from 'ipaddr.js';

const FOUR_NUMBERS = /^\d+(?:\.\d+){3}$/;

/** As Kubernetes reads an address: IPv4 has four decimal numbers, and IPv6 has no zone (`ParseIPSloppy` of k8s.io/utils/net). */
function parseIp(text: string): ipaddr.IPv4 | ipaddr.IPv6 | undefined {
  if (!FOUR_NUMBERS.test(text)) return ipaddr.IPv6.isValid(text) && !text.includes('%') ? ipaddr.IPv6.parse(text) : undefined;
  const octets = text.split('.').map(Number);
  return octets.every((octet) => octet < 256) ? new ipaddr.IPv4(octets) : undefined;
}

export const isIp = (text: string): boolean => parseIp(text) !== undefined;

/** Equal for all spellings of an address or host name. */
export const hostKey = (host: string): string => (host.includes(':') ? (parseIp(host)?.toString() ?? host) : host.toLowerCase());

const bitsOf = (ip: ipaddr.IPv4 | ipaddr.IPv6): number => (ip.kind() === 'ipv4' ? 32 : 128);

/** False if either is malformed, or if their families differ. */
export function isInRange(address: string, cidr: string): boolean {
  const [base = '', length = ''] = cidr.split('/');
  const ip = parseIp(address);
  const network = parseIp(base);
  if (!ip || ip.kind() !== network?.kind()) return false;
  return /^\d{1,3}$/.test(length) && Number(length) <= bitsOf(ip) && ip.match(network, Number(length));
}

/** The address of a range that holds only one. */
export function singleAddressOf(cidr: string): string | undefined {
  const [base = '', length] = cidr.split('/');
  const ip = parseIp(base);
  return ip && bitsOf(ip) === Number(length) ? base : undefined;
}

export const isLoopback = (host: string): boolean => host === 'localhost' || host === '::1' || host.startsWith('127.');
