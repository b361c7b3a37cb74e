/** A connection can outlast a network cut, because both ends still know it. */
import { nextRetransmissionAt } from '../../../../model/tcp-timers.js';
import { APISERVER_LIVENESS_TIME } from '../../engine/timing.js';
import type { StaleEpisode } from '../stale-episodes.js';
import type { DeadConnection } from './dead-connection.js';
import type { ClientTraits } from '../clients/traits.js';

/** The delay until the first retransmission after a cut. Undefined if the API server has stopped, or may have been killed by then. */
export const resumptionDelay = ({ at, cutUntil }: Pick<StaleEpisode, 'at' | 'cutUntil'>): number | undefined =>
  cutUntil === undefined || cutUntil - at >= APISERVER_LIVENESS_TIME ? undefined : nextRetransmissionAt(cutUntil - at);

export function scheduleResumption({ later, cause, serverSideDropped, peer, client, name }: DeadConnection, delay: number): void {
  const event = `${peer.name} is reachable again, and the connection of ${name} resumes`;
  later(delay, () => (serverSideDropped() ? undefined : cause(event, client.place, 'its connection resumes')));
}

/** The defect of the kubelet's connection pool needs a connection that is silent until the kubelet closes it. */
export const mayKeepConnection = ({ poolDefect, closeAll }: ClientTraits, silence: number): boolean =>
  (poolDefect === 'affected' || poolDefect === 'unknown') && silence >= (closeAll?.least ?? 0);
