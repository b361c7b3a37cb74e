/** The HTML report in a real browser, if one is installed. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Report } from '../../src/model/report.js';
import { folderWith } from '../cli/premortem.js';
import { HANG_TIMEOUT_MS } from '../hang-timeout.js';
import { sampleOf } from '../long.js';
import { requires } from '../requires.js';
import { plain } from './build.js';
import { reporters } from './formats.js';
import { incident, sources } from './incident.js';
import { NASTY, nastySources, poison } from './nasty.js';

const executable = [process.env['CHROMIUM'] ?? '/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);

const test = suite<{ browser: Browser; folder: string; remove: () => void }>('html in Chromium');
const it = requires(test, 'Chromium (in /usr/bin, or named by CHROMIUM)', executable !== undefined);

test.before(async (context) => {
  if (executable === undefined) return;
  Object.assign(context, folderWith({}));
  context.browser = await chromium.launch({
    executablePath: executable,
    timeout: HANG_TIMEOUT_MS,
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
});
test.after(async ({ browser, remove }) => {
  await browser?.close();
  remove?.();
});

/** Opens a page and gives it with everything that went wrong there: errors, what the policy refused, dialogs, requests beside the page itself. */
async function open(
  context: { browser: Browser; folder: string },
  report: Report,
  from = sources,
  options: BrowserContextOptions = {},
): Promise<{ page: Page; wrong: string[] }> {
  const file = join(context.folder, 'report.html');
  writeFileSync(file, reporters.html(report, from, plain(100)));
  const page = await (await context.browser.newContext({ viewport: { width: 1100, height: 900 }, ...options })).newPage();
  page.setDefaultTimeout(HANG_TIMEOUT_MS);
  const wrong: string[] = [];
  page.on('console', (message) => wrong.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => wrong.push(error.message));
  page.on('dialog', (dialog) => {
    wrong.push(`dialog ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => {
    if (request.url() !== pathToFileURL(file).href) wrong.push(`asks for ${request.url()}`);
  });
  await page.goto(pathToFileURL(file).href);
  return { page, wrong };
}

const width = async (page: Page, label: string) => Number(await page.locator(`a[aria-label^="${label}"] rect`).getAttribute('width'));

it('zooms, shows the state at a point in time, links bars to findings, and has no Content Security Policy violation', async (context) => {
  const { page, wrong } = await open(context, incident);
  const before = await width(page, 'move-dns');
  await page.getByRole('button', { name: 'zoom in' }).click();
  await page.waitForTimeout(50);
  assert.ok(Math.abs((await width(page, 'restart-dns')) - 2 * (before * 3)) < 40, `${before}`);
  await page.getByRole('button', { name: 'all' }).click();
  assert.is(await width(page, 'move-dns'), before);
  const bar = page.locator('a[aria-label^="~15 nodes via cp-b: some"] rect');
  await bar.scrollIntoViewIfNeeded();
  const box = (await bar.boundingBox())!;
  await page.mouse.move(box.x + 20, box.y + 2);
  assert.match(
    (await page.locator('output').first().textContent())!,
    /^T\+\d+m(\d\ds)? {2}restart-dns: restart coredns, T\+9m to T\+18m; ~15 nodes via cp-b: kube-proxy receives no endpoint updates[^;]*; ~15 nodes via cp-b: some DNS lookups fail, T\+9m until restarted$/,
  );
  const details = page.locator('details.warning').first();
  await details.locator('summary').click();
  assert.is(await details.getAttribute('open'), null);
  await page.locator('a[aria-label^="NotReady"]').click();
  assert.is(await details.getAttribute('open'), '');
  assert.equal(wrong, []);
  await page.context().close();
});

it('is readable without scripts, in dark mode and in print', async (context) => {
  const { page } = await open(context, incident, sources, { javaScriptEnabled: false, colorScheme: 'dark' });
  for (const text of ['DO NOT START', 'stops abruptly: kube-proxy on ~15 nodes is stale', 'WHAT HELPS'])
    assert.ok(await page.getByText(text).first().isVisible(), text);
  const bar = (await page.locator('a[aria-label^="~15 nodes via cp-b: some"] rect').boundingBox())!;
  assert.ok(bar.width > 100 && bar.height > 5);
  assert.not.ok(await page.getByText('zoom in').isVisible());
  await page.context().close();

  const { page: lit } = await open(context, incident);
  const colours = () => lit.evaluate<string[]>('[getComputedStyle(document.body).backgroundColor, getComputedStyle(document.body).color]');
  const light = await colours();
  await lit.emulateMedia({ colorScheme: 'dark' });
  const dark = await colours();
  assert.ok(light[0] !== dark[0] && light[1] !== dark[1]);
  await lit.emulateMedia({ media: 'print' });
  assert.not.ok(await lit.getByText('zoom in').isVisible());
  assert.ok((await lit.pdf()).length > 10_000);
  await lit.context().close();
});

it('prints the signature and the worst risk on the first page, however many risks there are', async (context) => {
  // Letter is the shorter paper. Its printable area, in CSS pixels, with margins of 0.4 inches.
  const viewport = { width: 718, height: 979 };
  for (const count of sampleOf([60, 9, 6, 3, 0], 2)) {
    const findings = Array.from({ length: count }, (_, n) => ({ ...incident.findings.at(-1), rule: `a/b-${n}`, severity: 'error' }));
    const { page } = await open(context, { ...incident, findings: [...incident.findings, ...findings] }, sources, { viewport });
    await page.emulateMedia({ media: 'print' });
    for (const selector of ['.signature', '.risks tbody tr']) {
      const { y, height } = await page.locator(selector).first().boundingBox();
      assert.ok(y + height < viewport.height, `${selector} with ${count} more risks`);
    }
    await page.context().close();
  }
});

it('shows carets and labels without horizontal scrolling at every window width', async (context) => {
  for (const columns of sampleOf([400, 900, 1100], 1)) {
    const { page } = await open(context, incident, sources, { viewport: { width: columns, height: 900 } });
    const label = page.locator('details[open] pre:visible', { hasText: 'stops abruptly' }).first();
    assert.match((await label.innerText()).replaceAll(/[\s|]+/g, ' '), /\^{2,} T\+1m stops abruptly: kube-proxy on ~15 nodes is stale/);
    assert.equal(
      await page.evaluate<number[]>(
        "[...document.querySelectorAll('pre')].map((one) => one.scrollWidth - one.clientWidth).filter((more) => more > 0)",
      ),
      [],
      `${columns}`,
    );
    await page.context().close();
  }
});

it('hostile text runs no script and loads no resource', async (context) => {
  for (const seed of sampleOf([24, 25, 27, 29], 2).map((n) => n % NASTY.length)) {
    const { page, wrong } = await open(context, poison(incident, { next: seed, seed }), nastySources(seed));
    await page.waitForTimeout(20);
    assert.equal(wrong, []);
    assert.is(await page.locator('figure.live').count(), 1);
    await page.context().close();
  }
});

it('the Content Security Policy blocks an injected script', async (context) => {
  const { page, wrong } = await open(context, incident);
  await page.evaluate(`{
    const script = document.createElement('script');
    script.textContent = 'document.title = "owned"';
    document.body.append(script);
  }`);
  assert.is.not(await page.title(), 'owned');
  assert.match(wrong.join('\n'), /Content Security Policy/);
  await page.context().close();
});

test.run();
