/** Reads the local charts that commands apply, to learn which objects they create. */
import { entityKind } from '../../../../kubernetes/dependencies/entity.js';
import type { CallContent, CreatedObject, RenderedWorkload } from '../../../../model/edits.js';
import { type Call, callsOf } from '../../../../model/effects.js';
import type { Inventory } from '../../../../model/inventory.js';
import { actionsOf, type Plan } from '../../../../model/plan.js';
import { resolve, folderOf } from '../../../../source/paths.js';
import { simpleCommands } from '../../../../source/shell.js';
import { apiGroupOf, isWorkload, kindOf, nameOf } from '../../../read/desired-object.js';
import { type Json, listAt, numberAt, textAt } from '../../../../model/values.js';
import type { Parsed } from '../../../read/fragment.js';
import type { RepositoryFiles } from '../../runbook.js';
import { localReleaseOf } from '../local-charts.js';
import { programOf } from '../programs.js';
import { rewriteActions } from './rewrite.js';

interface Context extends Pick<Parsed, 'renderChart'> {
  readonly files: RepositoryFiles;
  /** A relative path starts in the plan's folder, or in the working directory. */
  readonly folders: readonly string[];
  readonly inventory: Inventory;
}

export const createdObjectOf = (value: Json, namespace: string | undefined): CreatedObject => ({
  kind: entityKind(apiGroupOf({ value }), kindOf({ value })),
  name: nameOf({ value }),
  namespace: textAt(value, 'metadata.namespace') ?? namespace,
});

export const templateImagesOf = (workload: Json): string[] =>
  ['initContainers', 'containers'].flatMap((list) =>
    listAt(workload, `spec.template.spec.${list}`).flatMap((container) => textAt(container, 'image') ?? []),
  );

const workloadOf = (value: Json, namespace: string): RenderedWorkload => ({
  ...createdObjectOf(value, namespace),
  images: templateImagesOf(value),
  replicas: numberAt(value, 'spec.replicas'),
});

function chartContent(words: readonly string[], { files, folders, renderChart, inventory }: Context): CallContent {
  const release = localReleaseOf(words);
  const folder = release && folders.find((one) => files.read(`${resolve(one, release.chart)}/Chart.yaml`) !== undefined);
  if (!release || folder === undefined) return {};
  const paths = { chart: resolve(folder, release.chart), valueFiles: release.valueFiles.map((file) => resolve(folder, file)) };
  const objects = renderChart?.({ ...release, ...paths }, inventory.kubernetesVersion);
  if (!objects) return {};
  return {
    creates: objects.map((value) => createdObjectOf(value, release.namespace)),
    rendered: objects.filter((value) => isWorkload({ value })).map((value) => workloadOf(value, release.namespace)),
  };
}

/** A command on another host reads that host's files. */
const appliesFiles = ({ chart, host }: Call): boolean => host === undefined && chart !== undefined;

/** Only commands of one call are read. The arguments are parsed again, because a `Call` keeps no values. */
export function withAppliedObjects(plan: Plan, inventory: Inventory, inputs: readonly Parsed[]): Plan {
  const parsed = inputs.find(({ file }) => file === plan.at.file);
  const files = parsed?.runbook?.files ?? parsed?.repository;
  if (!parsed || !files || !actionsOf(plan.steps).some((step) => callsOf(step).some(appliesFiles))) return plan;
  const context = { ...parsed, files, inventory, folders: [folderOf(plan.at.file), ''] };
  return rewriteActions(plan, (step, batch) => {
    const [call, other] = callsOf(step);
    if (!call || other || !appliesFiles(call) || step.command === undefined || (step.nodes ?? batch)) return undefined;
    const [command] = simpleCommands(step.command);
    if (!command || programOf(command) !== call.program) return undefined;
    const content = chartContent(command.words.slice(1), context);
    return content.creates && [{ ...step, effects: { ...step.effects!, calls: [{ ...call, ...content }] } }];
  });
}
