/**
 * How a monitor judges a response. A receive string is a POSIX extended regular expression (F5 K5917), in which `\\` is one backslash
 * (K4186). It is searched for in the whole response, and the status has no meaning of its own. The effects of `recv-disable` and `reverse`
 * are from https://community.f5.com/kb/technicalarticles/whiteboard-wednesday-content--application-checks/278859.
 */
import type { ResponseJudge } from '../../../kubernetes/balancers/monitor-verdict.js';
import { containsPattern } from '../../../kubernetes/balancers/response-pattern.js';

const judgeWith =
  (flags: string): ResponseJudge =>
  ({ recv, recvDisable, reverse }, { head, body }) => {
    if (!recv || recv === 'none') return 'passes';
    const contains = (pattern: string): boolean | undefined => containsPattern(head + body, pattern.replaceAll('\\\\', '\\'), flags);
    const found = contains(recv);
    if (found === undefined) return 'unknown';
    if (reverse) return found ? 'fails-at-once' : 'passes';
    if (found) return 'passes';
    const disables = recvDisable ? contains(recvDisable) : false;
    return disables === undefined ? 'unknown' : disables ? 'disables' : 'fails';
  };

/** No source was found on whether case matters, or whether each line is matched by itself, so there is a judge for each combination. */
export const RECEIVE_JUDGES: readonly ResponseJudge[] = ['s', 'm', 'is', 'im'].map(judgeWith);
