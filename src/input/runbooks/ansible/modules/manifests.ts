/** Manifests that a playbook applies, where they make a controller drain, upgrade or replace nodes. */
import { fromAddons } from '../../../../kubernetes/addons/installations.js';
import { fromPlatforms, upgradePlanGroups } from '../../../../kubernetes/platforms/names.js';
import { registered } from '../../../../model/registry.js';
import { lazy } from '../../../../model/memoize.js';
import { baseName } from '../../../../source/paths.js';
import { hasUnknown, showUnknown, simpleCommands } from '../../../../source/shell.js';
import { stepOf } from '../../documents.js';
import { upgradePlanSteps } from '../../upgrade-manifests.js';
import { render } from '../jinja/evaluate.js';
import { textOf } from '../jinja/values.js';
import { findFiles } from '../search.js';
import { report } from '../state.js';
import { adviceFor, type Call, type Outcome } from './call.js';

const KIND = /\bkind["']?: *["']?(\w+)/g;
const controllerKinds = lazy(() => new Set([...fromPlatforms(({ controller }) => controller?.kinds), 'NodeMaintenance']));

/**
 * The first kind in a manifest whose controller disrupts nodes. Other projects have a Plan too, and a definition of a kind does nothing.
 */
function controlledKind(text: string): string | undefined {
  const kinds = [...text.matchAll(KIND)].map(([, kind]) => kind!);
  if (kinds.includes('CustomResourceDefinition')) return undefined;
  const isOfAddon = fromAddons(({ maintenanceGroups }) => maintenanceGroups).some((group) => text.includes(`${group}/`));
  if (isOfAddon && kinds.every((kind) => kind === 'NodeMaintenance')) return undefined;
  return kinds.find((kind) => (kind === 'Plan' ? upgradePlanGroups().some((group) => text.includes(group)) : controllerKinds().has(kind)));
}

/** The text of a file of the repository, as `copy` or `template` would write it. */
export function contentOf({ run, scope, at, environment }: Call, source: string, isTemplate: boolean): string | undefined {
  const [found] = source === '' || hasUnknown(source) ? [] : findFiles(source, isTemplate ? 'templates' : 'files', scope, at);
  const text = found && run.context.files.read(found);
  if (!text || !controlledKind(text)) return undefined;
  return isTemplate ? textOf(render(text, environment)) : text;
}

/** Undefined for any other manifest. */
export function applyManifest(call: Call, text: string): Outcome | undefined {
  const { run, at } = call;
  const kind = controlledKind(text);
  if (!kind) return undefined;
  run.context.spend(at, text.length / 20);
  const isVersionUnknown = /version["']?: *["']?v?\uFDD0/.test(text);
  const { inventory } = run.context;
  const plans = inventory && !isVersionUnknown ? upgradePlanSteps(showUnknown(text), inventory) : undefined;
  for (const { severity, message, advice } of plans?.caveats ?? []) report(run, severity, at, message, advice);
  if (!plans?.steps.length)
    report(run, 'error', at, `this ${kind} may make a controller disrupt nodes, and is not simulated`, adviceFor(text));
  return { steps: plans?.steps.map((step) => stepOf(step, at)) ?? [] };
}

/** Remembers a manifest that `copy` or `template` writes, for a later task that applies it. */
export function writeManifest(call: Call, path: string, source: string): Outcome | undefined {
  const { module } = call.task;
  if (module !== 'copy' && module !== 'template') return undefined;
  const destination = path.endsWith('/') ? path + baseName(source) : path;
  if (!/\.ya?ml$/.test(destination)) return undefined;
  const text = contentOf(call, source, module === 'template') ?? textOf(call.args()['content']);
  if (!controlledKind(text)) return undefined;
  call.run.host(call.host).manifests.set(destination, text);
  return registered('platformFiles').some(({ appliedManifests }) => appliedManifests?.test(destination))
    ? applyManifest(call, text)
    : undefined;
}

/** `kubectl apply -f` of a manifest that an earlier task has written. */
export function applyWrittenManifest(call: Call, command: string): Outcome | undefined {
  const { manifests } = call.run.host(call.host);
  const [only, other] = manifests.size > 0 ? simpleCommands(command) : [];
  const [, path = ''] = /\b(?:kubectl|oc) .*(?:apply|create) .*-f (\S+)/.exec(only?.words.join(' ') ?? '') ?? [];
  const text = manifests.get(path);
  return text === undefined || other || command.includes('--dry-run') ? undefined : applyManifest(call, text);
}
