/**
 * Compares the generators and templates of ApplicationSets with the tables of Argo CD's own tests. See docs/reference/results.md.
 *
 * It needs `helm`. Five cases are known to differ: in two, `fromYaml` or `fromYamlArray` accepts input that Argo CD refuses, and three rest
 * on a mock or on an impossible value.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import '../../../src/plugins/registry/all.js';
import { expand } from '../../../src/gitops/render/generators/expand.js';
import { generateParameters } from '../../../src/gitops/render/generators/generate.js';
import { foldersOf } from '../../../src/gitops/render/generators/git.js';
import { fill, NotExpanded } from '../../../src/gitops/render/generators/parameters.js';
import { RenderError } from '../../../src/gitops/render/tools.js';
import { InstalledTools } from '../../../src/project/gitops/tools.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { functionIn, tableOf, valueAfter } from './go-tables.js';

const [checkout] = process.argv.slice(2);
if (checkout === undefined) {
  console.error('usage: npm run oracle -- generators ARGO_CD_CHECKOUT');
  process.exit(2);
}

const CALLS = {
  getNestedListGenerator: (text) => ({ list: { elements: [JSON.parse(text)] } }),
  getTerminalListGeneratorMultiple: (texts) => ({ list: { elements: texts.map((text) => JSON.parse(text)) } }),
};
const folders = (names) => Object.fromEntries(names.map((name) => [`${name}/README`, '']));

// Each of these turns a row into a generator or a template, and the answers of its mocked repository into files.
const list = ({ elements, selector }) => ({ generator: { list: { elements }, selector } });
/** The mock lists folders without their parents, which no repository can do. So those parents are excluded. */
function directories({ repoApps, ...git }) {
  const files = folders(repoApps);
  const parents = foldersOf({ files: Object.keys(files) }).flatMap((path) => (repoApps.includes(path) ? [] : { path, exclude: true }));
  return { generator: { git: { ...git, directories: [...git.directories, ...parents] } }, files };
}
const filesOf = (row, test) => ({
  generator: { git: row },
  files: {
    ...row.repoFileContents,
    ...row.noMatchFiles,
    ...row.excludeFiles,
    ...row.includeFiles,
    ...(/^\w+NewGlobbing/.test(test) && { 'settings.yml': 'applicationsetcontroller.enable.new.git.file.globbing: "true"' }),
  },
});
const file = ({ args }) => ({
  generator: { git: { ...args, files: [{ path: args.filePath }] } },
  files: { [args.filePath]: args.fileContent },
  isGo: args.useGoTemplate,
});
function matrix({ baseGenerators: generators }, test) {
  const mocked = valueAfter(test, /GenerateParams\(.*\.Return\(/);
  const path = generators[0].git?.files?.[0].path;
  const contents = path ? { [path]: JSON.stringify(mocked) } : folders(mocked.map((set) => set.path.path ?? set.path));
  return { generator: { matrix: { generators } }, files: contents };
}
const merge = ({ baseGenerators: generators, mergeKeys }) => ({ generator: { merge: { generators, mergeKeys } } });
const template = ({ templateOptions = [] }) => ({ isStrict: templateOptions.includes('missingkey=error') });

/** The other tables need registered clusters or a remote service, or test an inner function. */
const TABLES = {
  'generators/list': { TestGenerateListParams: list, TestGenerateListParamsGoTemplate: list },
  'generators/generator_spec_processor': { TestMatchValues: list, TestMatchValuesGoTemplate: list },
  'generators/git': {
    Test_generateParamsFromGitFile: file,
    TestGitGenerateParamsFromDirectories: directories,
    TestGitGenerateParamsFromDirectoriesGoTemplate: directories,
    TestGitGenerateParamsFromFiles: filesOf,
    TestGitGenerateParamsFromFilesGoTemplate: filesOf,
    TestGitGeneratorParamsFromFilesWithExcludeOptionWithNewGlobbing: filesOf,
    TestGitGeneratorParamsFromFilesWithExcludeOptionWithOldGlobbing: filesOf,
    TestGitGeneratorParamsFromFilesWithExcludeOptionGoTemplate: filesOf,
  },
  'generators/matrix': { TestMatrixGenerate: matrix, TestMatrixGenerateGoTemplate: matrix, TestMatrixGenerateListElementsYaml: matrix },
  'generators/merge': { TestMergeGenerate: merge },
  'utils/utils': { TestRenderTemplateParams: template, TestRenderTemplateParamsGoTemplate: template },
};

const contains = (actual, wanted) =>
  typeof wanted === 'object' ? Object.entries(wanted).every(([key, one]) => contains(actual?.[key], one)) : actual === wanted;

/** Whether a template reads each expected parameter from a set. */
const provides = (set, wanted, scope) =>
  scope.isGo ? contains(set, wanted) : Object.entries(wanted).every(([key, one]) => fill(`{{${key}}}`, set, scope) === one);

const tools = new InstalledTools({});

function judge(row, { generator, files: texts = {}, ...dialect }) {
  if (row.repoError ?? row.repoPathsError) return ['about a failing server'];
  const tree = { files: Object.keys(texts), text: (path) => texts[path], parsed: (path) => parseInput({ file: path, text: texts[path] }) };
  const scope = { context: { tree, tools, used: new Set() }, template: {}, clusters: [], selectors: new Set(), ...dialect };
  const fails = row.wantErr ?? row.expectedErr ?? row.expectedError ?? row.errorMessage;
  const wanted = row.expected ?? row.want ?? [];
  try {
    const actual = generator ? generateParameters(scope, generator) : expand(scope, row.fieldVal, [{ ...row.params }]);
    const isSame = generator
      ? actual.length === wanted.length && wanted.every((one) => actual.some((set) => provides(set, one, scope)))
      : actual[0] === row.expectedVal;
    return isSame && !fails ? ['agree'] : ['differ', JSON.stringify(actual)];
  } catch (error) {
    if (error instanceof NotExpanded) return ['not expanded', error.message];
    if (error instanceof RenderError) return fails ? ['agree'] : ['differ', error.message];
    throw error;
  }
}

const counts = new Map<string, number>();
for (const [path, tests] of Object.entries(TABLES))
  for (const [name, inputOf] of Object.entries(tests)) {
    const test = functionIn(readFileSync(join(checkout, 'applicationset', `${path}_test.go`), 'utf8'), name);
    for (const row of tableOf(test, CALLS)) {
      const [verdict, detail] = judge(row, { isGo: /^\w+GoTemplate|GoTemplate: +true/.test(test), ...inputOf(row, test) });
      counts.set(verdict, (counts.get(verdict) ?? 0) + 1);
      if (detail) console.log(`${verdict}: ${name}, ${row.name}: ${detail}`);
    }
  }
tools.close();
console.log([...counts].map(([verdict, count]) => `${count} ${verdict}`).join(', '));
