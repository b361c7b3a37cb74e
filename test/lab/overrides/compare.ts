/** Compares the reported overrides with those that kustomize and helm show to have no effect, when each is left out in turn. */
import { execFileSync } from 'node:child_process';
import { folderWith } from '../../cli/premortem.js';
import { prepared } from '../../gitops/prepared.js';
import { type Files, texts } from '../../gitops/pull-request.js';
import { chartPair, kustomizePair, type Pair, type Side } from './pairs.js';

function effective([program, ...args]: Pair['command'], { files, overrides }: Side) {
  const render = (content: Files) => {
    const { folder, remove } = folderWith(texts(content));
    try {
      return execFileSync(program!, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
    } finally {
      remove();
    }
  };
  const whole = render(files());
  return overrides.filter((override) => render(files(override)) !== whole);
}

/** Even seeds change a kustomization, and odd ones a chart. */
export function compareOverrides(seed: number) {
  const { command, base, head } = (seed % 2 === 0 ? kustomizePair : chartPair)(seed);
  const [before, after] = [effective(command, base), effective(command, head)];
  const expected = head.overrides.filter((one) => !after.includes(one) && (before.includes(one) || !base.overrides.includes(one)));
  const reported = prepared(base.files(), head.files()).fresh.flatMap((finding) => {
    const [, subject] = /override-ineffective \S+ the (?:new )?(.*?) (?:no longer )?ha(?:s|ve) /.exec(finding) ?? [];
    if (!subject?.startsWith('values ')) return subject ?? [];
    return subject.match(/\w+\.\w+/g)!.map((name) => `value ${name}`);
  });
  return { overrides: head.overrides.length, expected: expected.sort(), reported: reported.sort() };
}
