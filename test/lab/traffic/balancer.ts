/** An emulated load balancer in front of the node ports. */
import { addressOf, NODES } from './network.js';
import { request } from './request.js';

const CHECK_MS = 5000;
const FAILURES_UNTIL_DOWN = 2;

/** Returns a function that gives the addresses of the healthy nodes in turn, or undefined while no node is healthy. */
export async function startBalancer(healthCheckPort: number) {
  const members = NODES.map((node) => ({ host: addressOf(node), failures: FAILURES_UNTIL_DOWN }));
  async function check(member: (typeof members)[number]) {
    const { ok } = await request(member.host, healthCheckPort);
    member.failures = ok ? 0 : member.failures + 1;
  }
  await Promise.all(members.map(check));
  // The first interval is random, so that a drain can begin at any phase of the checks.
  setTimeout(() => setInterval(() => void Promise.all(members.map(check)), CHECK_MS).unref(), Math.random() * CHECK_MS).unref();
  let turn = 0;
  return (): string | undefined => {
    const healthy = members.filter(({ failures }) => failures < FAILURES_UNTIL_DOWN);
    return healthy[turn++ % healthy.length]?.host;
  };
}
