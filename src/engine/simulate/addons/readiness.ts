import type { Member } from '../../../kubernetes/addons/addon.js';
import { originalPodName } from '../workload/pod-names.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';

/** `pod` is the member's Ready pod, if it can be identified. */
type Report = (member: Member, isReady: boolean, pod: RunningPod | undefined) => void;

const isReady = ({ alive, terminating }: RunningPod): boolean => alive && !terminating;

/** Returns a function to call after a set has changed. It reports at least the members that are down or have become Ready. */
export function watchReadiness(set: PodSet, members: readonly Member[], report: Report): () => void {
  if (set.facts.kind === 'DaemonSet') return watchDaemonSet(set, members, report);
  return () => {
    const names = new Map(set.pods.filter(isReady).map((pod) => [originalPodName(pod), pod]));
    // Pods that were scaled down and up again have other names.
    for (const member of members) report(member, names.has(member.pod) || names.size >= set.facts.pods.length, names.get(member.pod));
  };
}

/** A DaemonSet may have thousands of pods, so the search resumes where it stopped and ends when the count of Ready pods is explained. */
function watchDaemonSet(set: PodSet, members: readonly Member[], report: Report): () => void {
  const down = new Set<Member>();
  const inNodeOrder = members.toSorted((a, b) => (a.node! < b.node! ? -1 : 1));
  let next = 0;
  const check = (member: Member): void => {
    const original = set.named(member.pod);
    const pod = original && isReady(original) ? original : set.podsOn(member.node!).find(isReady);
    if (pod) down.delete(member);
    else down.add(member);
    report(member, pod !== undefined, pod);
  };
  return () => {
    down.forEach(check);
    for (let tried = 0; tried < members.length && members.length - down.size > set.healthy(); tried++)
      check(inNodeOrder[next++ % members.length]!);
  };
}
