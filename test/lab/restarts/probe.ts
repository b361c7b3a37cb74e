/** Probes a component from the lab's bridge, on a new connection each time. */
import { get } from 'node:https';
import { setTimeout as pause } from 'node:timers/promises';
import { addressOf } from '../traffic/network.js';
import type { Gap } from './recording.js';

const PERIOD_MS = 100;
const TIMEOUT_MS = 5000;
const ENDPOINTS = { 'kube-apiserver': { port: 6443, path: '/readyz' }, kubelet: { port: 10_250, path: '/healthz' } };

type State = 'ready' | 'unready' | 'refused';

const stateOf = (node: string, component: string) =>
  new Promise<State>((done) => {
    const options = { host: addressOf(node), agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(TIMEOUT_MS) };
    const request = get({ ...options, ...ENDPOINTS[component] }, (response) => {
      response.resume();
      done(response.statusCode === 200 ? 'ready' : 'unready');
    });
    request.on('error', (error: NodeJS.ErrnoException) => done(error.code === 'ECONNREFUSED' ? 'refused' : 'unready'));
  });

/** Seconds between two values of `performance.now()`, to two decimals. */
export const secondsBetween = (zero: number, time: number) => Math.round((time - zero) / 10) / 100;

/** Probes until the process ends. */
export function startProbe(node: string, component: string) {
  const changes: { at: number; state: State }[] = [{ at: performance.now(), state: 'unready' }];
  async function repeat() {
    for (;;) {
      const state = await stateOf(node, component);
      if (state !== changes.at(-1)!.state) changes.push({ at: performance.now(), state });
      await pause(PERIOD_MS);
    }
  }
  function spans(zero: number, states: readonly State[]): Gap[] {
    const isInside = (index: number) => states.includes(changes[index]?.state);
    const edges = changes.filter(({ at }, index) => at >= zero && isInside(index) !== isInside(index - 1));
    const times = edges.map(({ at }) => secondsBetween(zero, at));
    return times.flatMap((from, index) => (index % 2 === 0 ? [[from, times[index + 1]] as const] : []));
  }
  void repeat();
  return {
    name: `${component} on ${node}`,
    isReadyFor: (ms: number) => changes.at(-1)!.state === 'ready' && performance.now() - changes.at(-1)!.at >= ms,
    /** These two require that the component was ready at `zero`, and is ready now. */
    gapsSince: (zero: number) => spans(zero, ['unready', 'refused']),
    refusalsSince: (zero: number) => spans(zero, ['refused']),
  };
}
