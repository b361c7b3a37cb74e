/** Searches the files of a build without running kustomize or helm. A search may find too much, but never too little. */
import { posix } from 'node:path';
import type { StagedBuild } from './context.js';
import type { Tree } from '../tree.js';

/** Prefixes, suffixes, variables and templates assemble names from parts. */
const ASSEMBLES_NAMES = /[pP]refix|[sS]uffix\W|\$\{|\{\{|delimiter/;
const DEPLOYER = /kustomize\.toolkit\.fluxcd\.io\/v\d|kind\W+(?:Application(?:Set)?|AppProject|ArtifactGenerator)\b|kubeConfig/;
const WORD = /[\w-]/;
const PART = /[a-z\d]/i;

function hasDelimited(text: string, word: string, inside: RegExp): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
    if (!inside.test(text.charAt(at - 1)) && !inside.test(text.charAt(at + word.length))) return true;
  return false;
}

type Build = Pick<StagedBuild, 'texts' | 'names'>;

const hasKind = ({ texts }: Build, kind: string): boolean => texts.some((text) => hasDelimited(text, kind, WORD));

export class BuildSources {
  private readonly texts: readonly string[];
  private readonly builds: readonly Build[];
  private assemblesNames: boolean | undefined;

  /** `settings` shape the output of the builds, and declare no objects. */
  constructor(settings: readonly string[], builds: readonly Build[]) {
    this.texts = [...settings, ...builds.flatMap(({ texts }) => texts)];
    this.builds = builds;
  }

  matches(pattern: RegExp): boolean {
    return this.texts.some((text) => pattern.test(text));
  }

  /** Whether the output may contain this name. */
  mentions(name: string): boolean {
    if (name === '') return false;
    if (this.has(name, WORD)) return true;
    this.assemblesNames ??= this.matches(ASSEMBLES_NAMES);
    if (!this.assemblesNames) return false;
    const parts = name.split(/[-.]/).filter((part) => part !== '');
    // A number by itself is found in any manifest.
    const hasNumber = (part: string, previous: string | undefined): boolean =>
      previous === undefined ||
      this.has(`${previous}-${part}`, PART) ||
      this.has(`-${part}`, WORD) ||
      this.texts.some((text) => text.includes(`${previous}-$`) || text.includes('-{{') || text.includes('%s-'));
    return parts.every((part, index) => (/^\d+$/.test(part) ? hasNumber(part, parts[index - 1]) : this.has(part, PART)));
  }

  /** Whether the output may contain an object of this kind. */
  declaresKind(kind: string): boolean {
    return this.builds.some((build) => hasKind(build, kind));
  }

  /** Whether the output may contain an object of this name, and of this kind if one is given. */
  declares(name: string, kind?: string): boolean {
    if ((kind !== undefined && !this.declaresKind(kind)) || !this.mentions(name)) return false;
    return this.builds.some(
      ({ names }) =>
        names?.().some((own) => (kind ?? own.kind) === own.kind && (name.includes(own.name) || own.name.includes('${'))) ?? true,
    );
  }

  /** Whether the output may deploy further files of the repository, or deploy to another cluster. */
  leadsFurther({ charts }: Tree): boolean {
    if (this.matches(DEPLOYER)) return true;
    return this.has('HelmRelease', WORD) && charts.some((chart) => chart === '.' || this.mentions(posix.basename(chart)));
  }

  private has(word: string, inside: RegExp): boolean {
    return this.texts.some((text) => hasDelimited(text, word, inside));
  }
}
