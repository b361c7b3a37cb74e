/** Searches the files of a build without running kustomize or helm. A search may find too much, but never too little. */
import { posix } from 'node:path';
import type { StagedBuild } from './context.js';
import type { Tree } from '../tree.js';
import { hash } from 'node:crypto';

/** Prefixes, suffixes, variables and templates assemble names from parts. */
const ASSEMBLES_NAMES = /[pP]refix|[sS]uffix\W|\$\{|\{\{|delimiter/;
const DEPLOYER = /kustomize\.toolkit\.fluxcd\.io\/v\d|kind\W+ArtifactGenerator\b/;
const ARGO_KIND = /kind\W+(?:Application(?:Set)?|AppProject)\b/;
const ARGO_VERSION = /argoproj\.io\/(?:v\d|\W)/;
const WORD = /[\w-]/;
const PART = /[a-z\d]/i;

function hasDelimited(text: string, word: string, inside: RegExp): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
    if (!inside.test(text.charAt(at - 1)) && !inside.test(text.charAt(at + word.length))) return true;
  return false;
}

type Build = Pick<StagedBuild, 'texts' | 'names'>;

/** A text with the results of its searches. */
interface SourceText {
  readonly text: string;
  readonly results: Map<RegExp | string, boolean>;
  digest?: string;
}

/** Hundreds of builds may share a file, which is then searched and digested once. */
export class SourceTexts {
  private readonly known = new Map<string, SourceText>();
  readonly of = (text: string): SourceText => this.known.getOrInsertComputed(text, () => ({ text, results: new Map() }));
}

function includes(texts: readonly SourceText[], word: string, inside: RegExp): boolean {
  const key = inside.source + word;
  return texts.some(({ text, results }) => results.getOrInsertComputed(key, () => hasDelimited(text, word, inside)));
}

export class BuildSources {
  private readonly texts: readonly SourceText[];
  private readonly declaring: readonly SourceText[];
  private readonly names: readonly Build['names'][];
  private assemblesNames: boolean | undefined;

  /** `settings` shape the output of the builds, and declare no objects. */
  constructor(settings: readonly string[], builds: readonly Build[], shared: SourceTexts) {
    this.declaring = builds.flatMap(({ texts }) => texts.map(shared.of));
    this.texts = [...settings.map(shared.of), ...this.declaring];
    this.names = builds.map(({ names }) => names);
  }

  /** Equal for equal sources. */
  digests(): string {
    return this.texts.map((source) => (source.digest ??= hash('sha256', source.text))).join();
  }

  matches(pattern: RegExp): boolean {
    return this.texts.some(({ text, results }) => results.getOrInsertComputed(pattern, () => pattern.test(text)));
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
      this.texts.some(({ text }) => text.includes(`${previous}-$`) || text.includes('-{{') || text.includes('%s-'));
    return parts.every((part, index) => (/^\d+$/.test(part) ? hasNumber(part, parts[index - 1]) : this.has(part, PART)));
  }

  /** Whether the output may contain an object of this kind. */
  declaresKind(kind: string): boolean {
    return includes(this.declaring, kind, WORD);
  }

  /** Whether the output may contain an object of this name, and of this kind if one is given. */
  declares(name: string, kind?: string): boolean {
    if ((kind !== undefined && !this.declaresKind(kind)) || !this.mentions(name)) return false;
    return this.names.some(
      (names) => names?.().some((own) => (kind ?? own.kind) === own.kind && (name.includes(own.name) || own.name.includes('${'))) ?? true,
    );
  }

  /** Whether the output may deploy further files of the repository, or deploy to another cluster. */
  leadsFurther({ charts }: Tree): boolean {
    if (this.matches(DEPLOYER) || (this.matches(ARGO_KIND) && this.matches(ARGO_VERSION))) return true;
    if (!this.has('HelmRelease', WORD)) return false;
    return this.has('kubeConfig', WORD) || charts.some((chart) => chart === '.' || this.mentions(posix.basename(chart)));
  }

  private has(word: string, inside: RegExp): boolean {
    return includes(this.texts, word, inside);
  }
}
