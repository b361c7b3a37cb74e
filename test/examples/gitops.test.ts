import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { git, repository } from '../cli/git.js';
import { entry, folderWith, premortem, root } from '../cli/premortem.js';
import { textOf } from '../docs/pages.js';
import { agrees } from '../docs/transcript.js';
import { isLongRun } from '../long.js';
import { requiresPrograms } from '../requires.js';

const test = suite('examples/gitops');
const withShell = requiresPrograms(test, 'sh');

withShell('check.sh fails a branch that makes the plan worse, explains why in the comment, and passes after the fix', () => {
  const { folder, remove } = folderWith({ '.gitignore': 'bin/\ncomment.md\n' });
  try {
    cpSync(join(root, 'examples/gitops'), folder, { recursive: true });
    mkdirSync(join(folder, 'bin'));
    writeFileSync(join(folder, 'bin/premortem'), `#!/bin/sh\nexec '${process.execPath}' '${entry}' "$@"\n`);
    chmodSync(join(folder, 'bin/premortem'), 0o755);
    repository(folder);
    const check = (more: Record<string, string> = {}) => {
      const env = {
        ...more,
        PATH: [join(folder, 'bin'), process.env.PATH].join(delimiter),
        LANG: 'C',
        HOME: folder,
        XDG_CACHE_HOME: process.env.XDG_CACHE_HOME,
      };
      const { status, stdout, stderr } = spawnSync('sh', ['ci/check.sh', 'main'], { cwd: folder, encoding: 'utf8', env });
      return { status, stdout, stderr, comment: readFileSync(join(folder, 'comment.md'), 'utf8') };
    };
    const plan = join(folder, 'changes/patch-control-plane/plan.yaml');
    const written = readFileSync(plan, 'utf8');
    const commit = (text: string, message: string) => {
      writeFileSync(plan, text);
      git(folder, 'commit', '-qam', message);
    };

    git(folder, 'checkout', '-qb', 'hurry');
    commit(written.replace('batch: 1 }', 'batch: 2 }').replace('mode: graceful', 'mode: abrupt'), 'two at once, the window is short');
    const red = check();
    assert.is(red.status, 1, red.stderr);
    assert.is(red.stderr, '');
    assert.match(red.comment, /^<!-- premortem diff -->\n\n### THIS CHANGE FAILS: [^\n]+ \(and \d+ more findings?\)\.\n\n- \*\*New error:/);
    assert.match(
      red.comment,
      /\*\*patch-control-plane on prod: changes control-plane: batch: 1 -\\> 2; changes control-plane: steps\/reboot\/mode: graceful -\\> abrupt: .*a new loss of etcd quorum, \d+m to \d+m, all nodes/,
    );
    assert.match(red.comment, /^- new +changes\/patch-control-plane\/plan\.yaml:.* error .*etcd-no-quorum/m);
    assert.match(red.stdout, /^ {2}new +changes\/patch-control-plane\/plan\.yaml:\d+:\d+: error the API is unavailable/m);
    if (isLongRun) {
      assert.is(check({ FAIL_ON: 'never' }).status, 0, 'as action.yml has it');
      const summary = join(folder, '.git/summary');
      const { stdout } = check({ FORMAT: 'github', GITHUB_STEP_SUMMARY: summary });
      assert.match(
        stdout,
        /^::error file=changes\/patch-control-plane\/plan\.yaml,line=\d+,.*,title=plan\/too-many-at-once::.*etcd has no quorum/m,
      );
      assert.not.match(stdout, /title=outage\/pod-eviction/, 'it was there before');
      assert.is(readFileSync(summary, 'utf8'), red.comment);
    }

    commit(`# The review asked for one host at a time.\n${written}`, 'one at a time again');
    const green = check();
    assert.is(green.status, 0, `${green.stdout}${green.comment}`);
    assert.match(green.comment, /### THIS CHANGE PASSES/);
    assert.is(git(folder, 'status', '--porcelain'), '', 'the check leaves the repository as it is');

    // actions/checkout fetches one commit unless told otherwise.
    git(folder, 'checkout', '-q', '--orphan', 'shallow');
    git(folder, 'commit', '-qm', 'all that a shallow clone knows');
    const shallow = check();
    assert.is(shallow.status, 2);
    assert.match(shallow.stderr, /^check\.sh: this clone does not know where HEAD left main: .*fetch-depth: 0/m);
  } finally {
    remove();
  }
});

requiresPrograms(test, 'kustomize')('the README shows what diff prints for a lower replica count', () => {
  const { folder, remove } = folderWith({});
  try {
    cpSync(join(root, 'examples/gitops'), folder, { recursive: true });
    repository(folder);
    const overlay = join(folder, 'apps/shop/prod/kustomization.yaml');
    writeFileSync(overlay, readFileSync(overlay, 'utf8').replace('count: 4', 'count: 2'));
    const { status, stdout } = premortem(['diff', 'main'], { cwd: folder, env: { PATH: process.env.PATH } });
    const [, shown] = /^\$ premortem diff main\n([^]*?)^```$/m.exec(textOf('README.md'));
    assert.is(status, 1);
    assert.ok(agrees(`${shown}...`, stdout), stdout);
  } finally {
    remove();
  }
});

withShell('comment.sh updates its own comment, found by marker and author, and succeeds without permission to post', () => {
  const { folder, remove } = folderWith({
    'comment.md': '<!-- premortem diff -->\n\n### Nothing\n',
    'other.md': 'hello\n',
    'empty.md': '',
  });
  try {
    const gh = `#!/bin/sh\necho "$@" >> calls\n[ -z "$FORK" ] || exit 1\ncase $* in 'api user'*) [ -n "$USER_ID" ] && echo "$USER_ID" ;; *--jq*) echo "$FOUND" ;; esac\n`;
    writeFileSync(join(folder, 'gh'), gh);
    chmodSync(join(folder, 'gh'), 0o755);
    const post = (env: Record<string, string>, file = 'comment.md') => {
      writeFileSync(join(folder, 'calls'), '');
      const all = {
        PATH: [folder, process.env.PATH].join(delimiter),
        GITHUB_REPOSITORY: 'o/r',
        FORK: '',
        FOUND: '',
        ...env,
      };
      const { status, stderr } = spawnSync('sh', [join(root, 'examples/gitops/ci/comment.sh'), '7', file], {
        cwd: folder,
        encoding: 'utf8',
        env: all,
      });
      return { status, stderr, calls: readFileSync(join(folder, 'calls'), 'utf8') };
    };
    const first = post({});
    assert.is(first.status, 0, first.stderr);
    assert.match(first.calls, 'select(.user.type == "Bot" and (.body | startswith("<!-- premortem diff -->")))');
    assert.match(first.calls, /--method POST repos\/o\/r\/issues\/7\/comments --field body=@comment\.md/);
    assert.match(post({ FOUND: '41\n42' }).calls, /--method PATCH repos\/o\/r\/issues\/comments\/41 --field body=@comment\.md/);
    assert.match(post({ USER_ID: '583', FOUND: '41' }).calls, /select\(\.user\.id == 583 and .*--method PATCH/s);
    assert.not.match(post({}, 'empty.md').calls, '--method');
    assert.match(post({ FOUND: '41' }, 'empty.md').calls, /PATCH \S+\/41 --raw-field body=<!-- premortem diff -->\nThis change no longer/);
    const fork = post({ FORK: '1' });
    assert.is(fork.status, 0);
    assert.match(fork.stderr, /could not be posted/);
    assert.is(post({}, 'other.md').status, 2);
  } finally {
    remove();
  }
});

test.run();
