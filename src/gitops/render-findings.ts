import { keyOf } from '../input/read/desired-object.js';
import type { Finding } from '../model/finding.js';
import { uniqueBy } from '../model/collections.js';
import { plural } from '../model/list.js';
import { identified } from '../model/wording.js';
import { problem } from '../input/read/explain/problem.js';
import { isDocument } from '../source/file-names.js';
import type { RepositoryChange } from './change.js';
import type { OwnedGap } from './deploy.js';
import { emptyPaths } from './empty-paths.js';
import { shortName } from './merge/sides.js';
import { embeddedSyntaxFindings } from './overrides/embedded-documents.js';
import { overrideFindings } from './overrides/findings.js';
import type { Refusal, Rendering } from './render/context.js';
import { differingGaps } from './unjudged.js';
import { undeployedFindings } from './undeployed.js';

/**
 * What rendering the head shows: errors for deployments that the change breaks or that could not be checked on either side, warnings for those that
 * it touches and that cannot be rendered for other reasons, and the faults in their values and overrides. It runs kustomize and helm again.
 */
export function renderFindings(change: RepositoryChange): Finding[] {
  const { base, head } = change;
  const { gaps: all, renderings } = head.deployments;
  if (base === head)
    return unique([
      ...all.flatMap(
        (gap) => decodingErrors(change, gap) ?? { ...notRendered(gap, gap.kind === 'skipped' ? 'info' : 'warning'), doubt: {} },
      ),
      ...refusedValues(renderings, []),
    ]);
  const gaps = differingGaps(all, base.deployments.gaps).filter(({ kind }) => kind !== 'skipped');
  const broken = gaps.filter((gap) => isBrokenByChange(change, gap));
  const unchecked = uniqueBy(
    [...base.deployments.gaps, ...all].filter(({ isUnchecked }) => isUnchecked),
    ({ owner }) => owner,
  );
  const failures = [...gaps.filter(({ isUnchecked }) => !isUnchecked), ...unchecked].flatMap(
    (gap) =>
      decodingErrors(change, gap) ??
      (broken.includes(gap) ? errorsOf(change, gap) : [notRendered(gap, gap.lacksProgram || gap.isUnchecked ? 'error' : 'warning')]),
  );
  const undecodable = [...change.changedFiles].filter((file) => head.tree.isUndecodable(file) && head.tree.role(file) === 'invalid');
  const errors = [
    ...failures,
    ...undecodable.flatMap((file) => head.tree.parsed(file).problems),
    ...undeployedFindings(change),
    ...refusedValues(renderings, base.deployments.renderings),
  ];
  const places = new Set(errors.map(({ evidence }) => JSON.stringify(evidence[0].place)));
  const warnings = [...emptyBuilds(change), ...emptyPaths(change), ...overrideFindings(change), ...embeddedSyntaxFindings(change)];
  return unique([...errors, ...warnings.filter(({ evidence }) => !places.has(JSON.stringify(evidence[0].place)))]);
}

/** helm and kustomize succeed without output, for example after a misspelt switch or a renamed folder of templates. */
function emptyBuilds({ base, head }: RepositoryChange): Finding[] {
  const declared = new Set(head.deployments.renderings.flatMap(({ objects }) => objects.map(keyOf)));
  const empty = head.deployments.renderings.filter(({ objects, deployer }) => objects.length === 0 && deployer.rendering === 'complete');
  return empty.flatMap(({ target, owner, deployer }) => {
    const { objects = [] } = base.deployments.renderings.find((one) => one.target === target && one.owner === owner) ?? {};
    if (objects.every((object) => declared.has(keyOf(object)))) return [];
    const text = `${shortName(owner)} renders nothing after the change, and rendered ${plural(objects.length, 'object')} before`;
    return problem('manifest/empty-build', deployer.place, identified(text, 'manifest/empty-build', owner), 'renders nothing', 'warning');
  });
}

/** A refusal that the base had too is not caused by the change. */
function refusedValues(renderings: readonly Rendering[], earlier: readonly Rendering[]): Finding[] {
  const idOf = ({ target, owner }: Rendering, { path, problem }: Refusal): string => JSON.stringify([target, owner, path, problem]);
  const known = new Set(earlier.flatMap((rendering) => rendering.context.refusals.map((refusal) => idOf(rendering, refusal))));
  return renderings.flatMap((rendering) =>
    rendering.context.refusals
      .filter((refusal) => !known.has(idOf(rendering, refusal)))
      .map(({ chart, path, problem: cause, place }) => {
        const text = `the values schema of chart ${chart} refuses ${path || 'the values'} in ${shortName(rendering.owner)}: ${cause}`;
        return problem(
          'manifest/values-refused',
          place,
          identified(text, 'gitops/refused-value', rendering.owner, path),
          'Helm refuses this',
        );
      }),
  );
}

const unique = (findings: readonly Finding[]): Finding[] => uniqueBy(findings, JSON.stringify);

/** What helm says of a chart's own files, and of a kustomize build's syntax. No omitted part or value can cause these errors. */
const SYNTAX_ERROR = /^(?:validation: |parse error|cannot load |error converting YAML)|MalformedYAMLError/;
/** What helm says if a template needs a helper or a default of an omitted dependency. */
const NEEDS_OMITTED = /no template|nil pointer/;

function isBrokenByChange({ base, head, changedFiles }: RepositoryChange, { kind, owner, target, place, error, files }: OwnedGap): boolean {
  const isOwn = (gap: Pick<OwnedGap, 'owner' | 'target'>): boolean =>
    gap.owner === owner && (gap.target === target || !base.deployments.targets.has(target));
  if (error === undefined || base.deployments.gaps.some((gap) => isOwn(gap) && gap.error !== undefined)) return false;
  const isInvalid = (file: string): boolean =>
    changedFiles.has(file) && error.startsWith(`${file}: `) && head.tree.parsed(file).problems.length > 0;
  if (SYNTAX_ERROR.test(error) || files.some(isInvalid)) return true;
  const hasRendered = base.deployments.renderings.some(isOwn);
  // A chart that nothing installs may require values that only its users give.
  if (kind === 'failed') return !place.file.endsWith('Chart.yaml') || (hasRendered && !error.startsWith('execution error'));
  const omissions = head.deployments.gaps.filter((gap) => isOwn(gap) && !gap.hasAllObjects && gap.error === undefined);
  const lacksOnlyCharts = omissions.length > 0 && omissions.every(({ isRemoteChart }) => isRemoteChart);
  return hasRendered && lacksOnlyCharts && error.includes('/templates/') && !NEEDS_OMITTED.test(error);
}

/** Undecodable bytes are an error even if the base has them too, because a setting is missing. Undefined if there are none. */
function decodingErrors({ head: { tree } }: RepositoryChange, { kind, files }: OwnedGap): readonly Finding[] | undefined {
  const undecodable = kind === 'skipped' ? [] : files.filter((file) => isDocument(file) && tree.isUndecodable(file));
  return undecodable.length > 0 ? undecodable.flatMap((file) => tree.parsed(file).problems) : undefined;
}

function errorsOf({ head: { tree }, changedFiles }: RepositoryChange, gap: OwnedGap): readonly Finding[] {
  const edited = gap.files.filter((file) => changedFiles.has(file) && tree.kind(file) === 'file');
  const syntax = edited.filter((file) => isDocument(file) && tree.role(file) !== 'template').flatMap((file) => tree.parsed(file).problems);
  if (syntax.length > 0) return syntax;
  const place = edited[0] === undefined ? gap.place : { file: edited[0], pointer: '/0' };
  return [{ ...notRendered({ ...gap, place }, 'error'), rule: 'input/file' }];
}

function notRendered({ owner, reason, place }: OwnedGap, severity: Finding['severity']): Finding {
  const message = identified(`cannot render ${owner}: ${reason}`, 'render-failure', owner);
  const finding = problem('manifest/not-rendered', place, message, 'not rendered', severity);
  return severity === 'warning' ? { ...finding, doubt: { cause: 'rule' } } : finding;
}
