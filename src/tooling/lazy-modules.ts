import type { Plugin } from 'esbuild';
import { findSource, root } from './paths.js';

/** Modules that are costly to load, that most runs never need, and that export one default function; by the name of their chunk. */
export const LAZY_MODULES = {
  // Its Unicode patterns and segmenter cost about a third of a short run.
  'string-width': 'string-width',
  'linear-search': findSource('linear-search.ts'),
  micromark: findSource('micromark.ts'),
  'parse-test': findSource('parse-test.ts'),
  'render-chart': findSource('render-chart.ts'),
  sheetjs: findSource('sheetjs.ts'),
  'task-runners': findSource('task-runners.ts'),
  'validate-object': findSource('validate-object.ts'),
};

/** Defers loading those modules until their first call, from the same bundle or from chunks of their own. */
export const lazyModules = (from: 'bundle' | 'chunks'): Plugin => ({
  name: 'lazy-modules',
  setup(bundle) {
    const namespace = 'lazy-modules';
    bundle.onResolve(
      {
        filter: /^(string-width|\.\/(linear-search|micromark|parse-test|render-chart|sheetjs|task-runners|validate-object)\.js)$/,
        namespace: 'file',
      },
      ({ path, importer }) => (/\.tsx?$/.test(importer) ? { path: path.replaceAll(/^\.\/|\.js$/g, ''), namespace } : undefined),
    );
    bundle.onResolve({ filter: /\.cjs$/, namespace }, ({ path }) => ({ path, external: true }));
    bundle.onLoad({ filter: /./, namespace }, ({ path }) => {
      const specifier = from === 'chunks' ? `./${path}.cjs` : LAZY_MODULES[path as keyof typeof LAZY_MODULES];
      return { contents: `export default (...args) => require(${JSON.stringify(specifier)}).default(...args);`, resolveDir: root };
    });
  },
});
