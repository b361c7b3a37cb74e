/** Finds the packages of Kubernetes whose version is written so that no package can match it. */
import { kubeletPackages } from '../../../kubernetes/platforms/names.js';
import { uniqueBy } from '../../../model/collections.js';
import type { Finding } from '../../../model/finding.js';
import { placeKey } from '../../../model/place.js';
import type { Pair } from '../../../model/plan.js';
import { lazyRegex } from '../../../model/regex.js';
import { hasUnknown } from '../../../source/shell.js';
import { REFUSED_PACKAGES } from '../../runbooks/commands/refused-versions.js';
import type { PlanSource } from '../../runbooks/content/work-content.js';
import { invalidCommand, placeAt } from '../../runbooks/problems.js';
import type { Invocation } from '../../runbooks/runbook.js';
import { installationsIn } from './installations.js';

const packagePattern = lazyRegex`^(${kubeletPackages}|kubectl)([=-]v?\d.*)$`;
/** The readers infer what such a search prints, but not its revision. */
const SEARCH = /\bmadison\b|\bapt-cache (?:policy|show)\b|\b(?:apt|dnf|yum) .*\blist\b/;

interface Request {
  readonly invocation: Invocation;
  readonly name: string;
  readonly version: string;
  readonly refusal: (typeof REFUSED_PACKAGES)[number] | undefined;
}

const requestsIn = (invocations: readonly Invocation[]): Request[] =>
  installationsIn(invocations).flatMap(({ invocation, manager, packages }) =>
    packages.flatMap((written) => {
      const [, name, version] = packagePattern().exec(written) ?? [];
      if (name === undefined || version === undefined) return [];
      const refusals = hasUnknown(version) ? [] : REFUSED_PACKAGES;
      const refusal = refusals.find(({ managers, pattern }) => managers.test(manager) && pattern.test(version));
      return { invocation, name, version, refusal };
    }),
  );

/** A runbook may try another spelling if the first one fails. The readers take the first for a success, so only the text shows it. */
function hasFallback({ invocation: { at }, name }: Request, { parsed }: PlanSource): boolean {
  const { text } = (parsed.runbook?.included.get(at.file) ?? parsed).source;
  const [statement = ''] = text.slice(at.start).split(/(?<![\\|>]|\|-)\n/, 1);
  return statement
    .split('||')
    .slice(1)
    .some((alternative) => alternative.includes(name) && alternative.includes('install'));
}

const mayBeInferred = ({ version }: Request, invocations: readonly Invocation[]): boolean =>
  /^=1\.\d+\.\d+$/.test(version) && invocations.some(({ module, texts }) => module !== undefined && SEARCH.test(texts().join('\n')));

export function packageVersionProblems({ plan, inventory }: Pair, source: PlanSource): Finding[] {
  const { invocations } = source;
  const requests = requestsIn(invocations);
  const refused = uniqueBy(
    requests.filter(({ refusal }) => refusal),
    ({ invocation }) => placeKey(placeAt(invocation.at)),
  );
  return refused.flatMap((request) => {
    if (hasFallback(request, source) || mayBeInferred(request, invocations)) return [];
    const { invocation, name, version, refusal } = request;
    const message = `no package matches ${name}${version}, because ${refusal!.reason}`;
    return { ...invalidCommand(message, refusal!.repair, placeAt(invocation.at), 'error'), plan: plan.name, cluster: inventory.name };
  });
}
