import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { titleRows } from '../../src/review/title.js';

const VICTIMS = 'argocd/argocd-notifications-controller-metrics, cert-manager/cert-manager, cert-manager/cert-manager-cainjector';

test('at 80 columns, a long title still says who is affected and what happens', () => {
  const rows = titleRows(`all connections to 4 Services (the worst: ${VICTIMS}) fail 3 times for up to 5m each`, 69, 2, '…');
  assert.is(rows.length, 2);
  assert.match(rows.join(' '), /4 Services \(the worst: argocd\/argocd-notifications-controller-metrics\) fail 3 times/);
  assert.equal(titleRows('if cp-1 is out and cp-2 is out (assumed), the API is unavailable', 40, 1, '…'), [
    'possibly, the API is unavailable',
  ]);
});

test('a title that fits is kept whole', () => {
  assert.equal(titleRows('4 Services (the worst: a/b, c/d, e/f) fail', 69, 2, '…'), ['4 Services (the worst: a/b, c/d, e/f) fail']);
});

test.run();
