/** What can be done about each harm of one workload. A remedy is offered only if it passes the simulation together with the staged ones. */
import { findHarmedWorkloads, proposeRemedy } from '../../advice/before-drain.js';
import { suggestTolerations } from '../../advice/tolerations.js';
import { topicOf } from '../../engine/decision/decide.js';
import { declaredFact } from '../../kubernetes/software/evidence.js';
import { canAffordThorough, outcomeOfDrain } from '../../maintenance/drains.js';
import { nodeRow } from '../../maintenance/drainable/node-rows.js';
import { prepareDrain } from '../../maintenance/preparation/one-drain.js';
import { declaredName } from '../../model/declaration.js';
import { findNode } from '../../model/inventory.js';
import { list } from '../../model/list.js';
import type { Preparation } from '../../model/maintenance.js';
import { type Choice, mergeObstacles, type Obstacle, type ObstacleOffers, type Offer, workloadsWith } from '../../model/staging.js';
import { formatDowntime } from '../../model/toleration.js';
import type { RemedyKind } from '../../model/work.js';
import { commandLines, remarksOnChange } from '../../report/maintenance/patches.js';
import { obstacleRemarks, preparationRemarks } from '../../report/maintenance/preparation.js';
import type { Topic } from '../../review/cluster/questions.js';
import { assessorOf } from '../../maintenance/assessor.js';
import { ignoreScopeOf } from '../../maintenance/waves/waves.js';
import { lackingPatches, patchesFor, type StagedCluster } from './staged-cluster.js';

/** Offers, and the sentences that say why something is not offered. */
type Found = (Offer | string)[];

const offer = (choice: Choice, label: string, remarks: readonly string[], commands: readonly string[] = []): Offer => ({
  choice,
  label,
  remarks,
  commands,
});

const VERIFIED = 'The simulation has verified availability, and cannot verify consistency.';

const STEPS: Readonly<Record<RemedyKind, string>> = {
  surge: 'start its replacement before the drain, by a rolling restart',
  switchover: 'move its primary before the drain',
  job: 'wait for the Job before the drain',
};

function* stepBeforeDrain(
  { cluster, prepares }: StagedCluster,
  { harm, topic, nodes }: Obstacle,
  isThorough: boolean,
): Generator<void, Found> {
  const harmed = findHarmedWorkloads(cluster.inventory, harm);
  if (prepares === true || harmed.length === 0) return [];
  const [assessor, workloads] = [assessorOf(cluster), harmed.map(declaredName)];
  const all: Preparation[] = [];
  for (const node of nodes)
    yield void all.push(
      prepareDrain(assessor, [node], outcomeOfDrain(assessor, [node], isThorough), isThorough, [...(prepares || []), ...workloads]),
    );
  const failed = all.find(({ avoided }) => !avoided.some((one) => topicOf(one) === topic));
  if (failed) return obstacleRemarks(failed);
  const [remedy] = harmed.map((workload) => proposeRemedy(cluster.inventory, workload)).filter((one) => typeof one !== 'string');
  if (!remedy) return [];
  const remarks = [...preparationRemarks(all[0]!), VERIFIED, `Before the drain of ${nodes[0]}, the script would run:`];
  return [offer({ kind: 'prepare', workloads }, STEPS[remedy.kind], remarks, all[0]!.commands)];
}

function* patchOrQuestion({ configured, choices }: StagedCluster, { harm, topic }: Obstacle): Generator<void, Found> {
  const staged = workloadsWith(choices, 'patch');
  const names = findHarmedWorkloads(configured.inventory, harm)
    .map(declaredName)
    .filter((name) => !staged.includes(name));
  if (names.length === 0 || harm.result === 'data loss') return [];
  const found = yield* patchesFor(configured, [...staged, ...names]);
  const displaced = lackingPatches(found, staged);
  if (displaced.length > 0) return [`No patch passes together with that of ${list(displaced)}.`];
  const change = found.changes.find(({ removes }) => removes.some((one) => topicOf(one.harm) === topic));
  if (change) {
    const label = `patch it${change.isReverted ? ' in its source' : ''}: ${list(change.summary)}`;
    return [
      offer(
        { kind: 'patch', workloads: [declaredName(change.target)] },
        label,
        [...remarksOnChange(change), VERIFIED],
        commandLines(change),
      ),
    ];
  }
  const { undeclared: workload, reason } = found.remaining.find((one) => topicOf(one.harm) === topic) ?? {};
  if (workload === undefined) return reason === undefined ? [] : [`No patch helps, because ${reason}.`];
  const question = `May ${workload} run as two pods for good? Nothing in the input shows it, so ask its owner.`;
  const answer = { kind: 'declare', workload, fact: 'scalable' } as const;
  return [
    offer({ ...answer, answer: true }, 'answer: it may run as two pods for good', [
      question,
      'A second replica is then simulated, and offered if it helps.',
    ]),
    offer({ ...answer, answer: false }, 'answer: it must never run as two pods', [
      question,
      'This also rules out a rolling restart before the drain.',
    ]),
  ];
}

function questionOnData({ cluster: { inventory } }: StagedCluster, { harm }: Obstacle): Found {
  const [workload, ...others] = findHarmedWorkloads(inventory, harm);
  const isOpen = harm.result === 'data loss' && harm.isPossible && workload && workload.kind !== 'Job' && others.length === 0;
  if (!isOpen || declaredFact(inventory, workload, 'losesData')) return [];
  const choice = { kind: 'declare', workload: declaredName(workload), fact: 'losesData', answer: false } as const;
  const remarks = [
    `Can ${choice.workload} rebuild all that its pod holds? Ask its owner.`,
    'No plan then reports this loss, and a restart may be advised.',
  ];
  return [offer(choice, 'answer: it keeps no data that must outlast its pod', remarks)];
}

/** The schema refuses white space in `workloads`, and `*` would also match other workloads. */
const LITERAL_NAME = /^[^\s/*]+\/[^\s/*]+$/;

function acceptance({ cluster }: StagedCluster, { harm }: Obstacle): Offer | string {
  const { rule, isLocked, result, kind, needs } = harm;
  const [suggestion] = suggestTolerations([harm]);
  if (suggestion) {
    const { workload: name, ...allowance } = suggestion;
    if (!LITERAL_NAME.test(name)) return `"${name}" cannot be listed under workloads: tolerate its namespace or labels in premortem.yaml.`;
    const { downtime, dataLoss } = allowance;
    const outage = downtime === undefined ? [] : downtime === 'any' ? 'downtime of any length' : `${formatDowntime(downtime)} of downtime`;
    const remarks = [`The harm still occurs, and stays as a note. The entry applies to ${name} on every node and in every plan.`];
    return offer(
      { kind: 'tolerate', name, allowance, reason: '' },
      `tolerate ${list([outage, dataLoss ? 'the loss of its data' : []].flat())}`,
      remarks,
    );
  }
  if (isLocked) return `This cannot be tolerated, because ${rule} is locked.`;
  if (rule === undefined || !(result === 'unknown' || kind === 'rule' || needs))
    return 'A blocked drain cannot be tolerated. The waves leave its node out.';
  const { ignoredPaths, ignoredUntil: until } = ignoreScopeOf(cluster);
  const paths = ignoredPaths[rule] ?? [];
  return offer({ kind: 'ignore', rule, paths, until, reason: '' }, `ignore every finding of ${rule} until ${until}`, [
    result === 'unknown'
      ? 'The results then rest on what was not seen. premortem collect may complete the input.'
      : 'The harm still occurs.',
    `The entry applies to ${paths.length > 0 ? list(paths) : 'every plan'}.`,
  ]);
}

/** Yields after each drain. */
export function* offersFor(
  staged: StagedCluster,
  { workload, nodes, ofWaves }: Topic & { readonly asks: 'offers' },
): Generator<void, ObstacleOffers[]> {
  const { cluster, prepares } = staged;
  const examined = nodes.filter((node) => findNode(cluster.inventory, node));
  const isThorough = examined.length === 1 || canAffordThorough(cluster.inventory, examined.length);
  const found: Obstacle[] = [];
  for (const node of examined) yield void found.push(...nodeRow(assessorOf(cluster), [node], isThorough, prepares).obstacles);
  const ofDrains = mergeObstacles(found.filter((one) => one.workload === workload));
  const result: ObstacleOffers[] = [];
  for (const obstacle of mergeObstacles([...ofDrains, ...ofWaves])) {
    const drained = ofDrains.find(({ topic }) => topic === obstacle.topic);
    const remedies = drained
      ? [...(yield* stepBeforeDrain(staged, drained, isThorough)), ...(yield* patchOrQuestion(staged, drained))]
      : [];
    const all = [...remedies, ...questionOnData(staged, obstacle), acceptance(staged, obstacle)];
    const offers = all.flatMap((one) => (typeof one === 'string' ? [] : { ...one, obstacle }));
    result.push({ obstacle, offers, refusals: all.filter((one) => typeof one === 'string') });
  }
  return result;
}
