/**
 * `npm run lab -- admission FIRST COUNT` starts generated workloads on a real control plane, and then gives their namespaces Pod Security
 * levels, LimitRanges and ResourceQuotas. It runs `collect` and `lint`, and exits with 1 if a refusal is missed or invented.
 *
 * It also needs `openssl`.
 * Each case is a Deployment, StatefulSet, ReplicaSet or Job in its own namespace, with random security contexts, resources and classes. A
 * fifth of the namespaces have a real mutating webhook.
 * Once the pod exists, the namespace gets a Pod Security level, LimitRanges and ResourceQuotas, and some templates change without a
 * rollout. Cases whose template is invalid from the start are skipped.
 * The lab then runs `collect` with the documented role, and compares `lint` with the server twice:
 * - A scale-up is compared with a dry run of one more pod.
 * - A drain is compared with what the real controller does after the pod is deleted.
 *
 * It compares `lint` with what the API server does to a new pod. It does not test images, or how long a replacement waits for room in a
 * quota.
 */
import { compareCases, isConditional, isInvented, isMissed } from './compare.js';

const [first = 1, count = 300] = process.argv.slice(2).map(Number);
const results = await compareCases(first, count);
for (const one of results.filter((result) => isMissed(result) || isInvented(result) || isConditional(result)))
  console.log(`${one.namespace}, ${one.question}: ${one.refusal ?? 'admitted'}\n  lint: ${one.prediction ?? 'admitted'}`);
for (const question of new Set(results.map((one) => one.question))) {
  const own = results.filter((one) => one.question === question);
  const [refused, admitted] = [own.filter(({ refusal }) => refusal), own.filter(({ refusal }) => !refusal)];
  const by = (pattern) => refused.filter(({ refusal }) => pattern.test(refusal)).length;
  console.log(
    `${question}: ${refused.length} refused (${by(/PodSecurity/)} by Pod Security, ${by(/quota/)} by a quota), ${admitted.length} admitted`,
  );
  console.log(`  missed: ${own.filter(isMissed).length}; invented: ${own.filter(isInvented).length}`);
  console.log(
    `  reported with a condition: ${refused.filter(isConditional).length} refused, ${admitted.filter(isConditional).length} admitted`,
  );
}
process.exit(results.some((one) => isMissed(one) || isInvented(one)) ? 1 : 0);
