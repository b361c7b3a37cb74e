import { spawnSync } from 'node:child_process';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../../requires.js';
import { stepsOf } from './helpers.js';
import { outline, problemsOf } from './shell-outline.js';

const MAKEFILE = `NODE ?= worker-1
LATE = $(SUFFIX)
SUFFIX = 1
EARLY := cp-$(SUFFIX)
SUFFIX = 2
KUBECTL = kubectl # the client
KUBECTL += --context prod
.PHONY: drain cycle

cordon:
\t@$(KUBECTL) cordon \${NODE}

drain: cordon ## Empty a node
\t$(KUBECTL) drain $(NODE) \\
\t  --ignore-daemonsets

cycle: cordon drain
\t-ssh $(NODE) reboot

masters:
\tfor n in $(EARLY) cp-$(LATE); do kubectl drain $$n; done

cp-3 worker-4:
\tkubectl uncordon $@
`;
const withMakefile = (Makefile: string, more = {}) => ({ files: { Makefile, ...more } });

const withMake = requires(test, 'make', spawnSync('make', ['--version']).status === 0);

withMake('gives the steps of the commands that make -n prints', () => {
  for (const args of ['cycle', 'drain NODE=worker-3', 'masters', 'worker-4 cp-3']) {
    const { stdout } = spawnSync('make', ['-n', '-f', '-', ...args.split(' ')], {
      input: MAKEFILE,
      encoding: 'utf8',
      env: { PATH: process.env.PATH },
    });
    assert.match(stdout, 'kubectl');
    assert.is(outline(`make ${args}`, withMakefile(MAKEFILE)), outline(stdout), args);
  }
});

test('follows includes, other folders, exports and recursive calls', () => {
  const files = {
    'ops/Makefile': 'include nodes.mk\nexport NODE\nall:\n\t$(MAKE) one\none:\n\t./drain.sh\n',
    'ops/nodes.mk': 'NODE = worker-2\n',
    'ops/drain.sh': 'kubectl drain "$NODE"',
  };
  assert.is(outline('make -C ops all', { files }), 'drain worker-2');
  assert.is(outline('make -C ops all NODE=cp-1', { files }), 'drain cp-1');
});

test('places steps and unknown values at their recipe lines', () => {
  const options = withMakefile('ifdef X\nNODE = cp-1\nendif\ngo:\n\tkubectl drain $(NODE)\n');
  assert.match(problemsOf('make go', options), /error: .*--var NODE=VALUE/);
  assert.is(stepsOf('run.sh', 'make go', options).problems[0].at.file, 'Makefile');
  assert.is(outline('make go', { ...options, variables: { NODE: 'cp-2' } }), 'drain cp-2');
});

test('leaves a call unrecognized if make could run something else', () => {
  const drain = '\tkubectl drain cp-1\n';
  for (const [call, makefile] of [
    ['make -j2 go', `go:\n${drain}`],
    ['make go', `go:\n\t$(eval NODE := cp-2)\n${drain}`],
    ['make other', `go:\n${drain}`],
    ['make go', `go:\nifdef X\n${drain}endif\n`],
    ['make go', `go: node-1\nnode-%:\n${drain}`],
    ['make go', `go: $(NODES)\n${drain}`],
    ['make go', `go: X=1\ngo:\n${drain}`],
    ['make go', `include missing.mk\ngo:\n${drain}`],
    ['make go', `$(eval $(RULES))\ngo:\n${drain}`],
  ])
    assert.is(stepsOf('run.sh', call, withMakefile(makefile)).steps[0].command, call, makefile);
});

test('refuses endless recursion', () => {
  for (const makefile of ['A = $(A)\ngo:\n\techo $(A)\n', 'go:\n\t$(MAKE) go\n', 'include Makefile\n'])
    assert.throws(() => outline('make go', withMakefile(makefile)), /nested more than/);
});

test.run();
