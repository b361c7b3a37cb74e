/** Words of the Chinese vocabulary. Western text can be valid GB18030 too, but does not decode to these. */
const CHINESE = /操作|步骤|命令|节点|主机|重启|内容|序号|执行|升级|驱逐|变更/;

/** Decodes what Excel saves as "CSV" on Chinese and on Western Windows. */
export function decodeLegacy(bytes: Uint8Array): string | undefined {
  // Damaged UTF-8 is left to the ordinary encoding error.
  if (CHINESE.test(new TextDecoder().decode(bytes))) return undefined;
  const chinese = new TextDecoder('gb18030').decode(bytes);
  if (CHINESE.test(chinese)) return chinese.includes('\uFFFD') ? undefined : chinese;
  const western = new TextDecoder('windows-1252').decode(bytes);
  return /[\u0080-\uFFFF]{4}/.test(western) ? undefined : western;
}
