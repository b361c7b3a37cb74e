/** Where a distribution records the versions that it bundles. Only `src/tooling/derive-bundles.ts` reads this. */

export interface Repository {
  readonly tags: readonly string[];
  /** The joined text of the files that match git's pathspecs at a revision. */
  readonly read: (revision: string, ...paths: string[]) => string;
}

export interface BundleSource {
  readonly url: string;
  /** Each release with the text that names its versions. */
  readonly releases: (repository: Repository) => { readonly release: string; readonly text: string }[];
  /** What precedes the version of each component in that text. */
  readonly components: Readonly<Record<string, RegExp>>;
}
