/** Unpacks a workbook within a limit. It counts the bytes that come out, since the headers of an archive can state any size. */
import { strFromU8, strToU8, Unzip, UnzipInflate, unzipSync, zipSync } from 'fflate';

/** Our own limits. Pictures and other attachments are not unpacked. */
const MAX_UNPACKED_MIB = 20;
const MAX_ENTRIES = 10_000;
/** Deflate expands at most 1032 times (two bits for a match of 258 bytes), so the limit is overrun by about 4 MB at worst. */
const CHUNK = 4096;

export class WorkbookLimit extends Error {}

/** Throws if the directory at the end of the archive is missing, as it is after an interrupted download. */
function checkDirectory(bytes: Uint8Array): void {
  let entries = 0;
  const filter = (): boolean => {
    if (++entries > MAX_ENTRIES) throw new WorkbookLimit(`a workbook may have at most ${MAX_ENTRIES} parts`);
    return false;
  };
  unzipSync(bytes, { filter });
}

/** SheetJS visits every cell or column that these elements span, however many. Neither holds cell text. */
const withoutSpans = (xml: string): string => xml.replaceAll(/<(?:\w{1,20}:)?(?:hyperlink|col)\s/g, '<unused ');

/** An uncompressed archive of the XML parts, which is safe to parse. Throws if the archive is damaged or too large. */
export function repacked(bytes: Uint8Array): Uint8Array {
  checkDirectory(bytes);
  const parts = new Map<string, string>();
  let size = 0;
  const archive = new Unzip((entry) => {
    if (!/\.(?:xml|rels|vml)$/i.test(entry.name)) return;
    parts.set(entry.name, '');
    entry.ondata = (error, data) => {
      if (error) throw error;
      size += data.length;
      if (size > MAX_UNPACKED_MIB * 1024 ** 2) throw new WorkbookLimit(`a workbook may unpack to at most ${MAX_UNPACKED_MIB} MiB`);
      parts.set(entry.name, parts.get(entry.name)! + strFromU8(data, true));
    };
    entry.start();
  });
  archive.register(UnzipInflate);
  for (let start = 0; start < bytes.length; start += CHUNK)
    archive.push(bytes.subarray(start, start + CHUNK), start + CHUNK >= bytes.length);
  return zipSync(Object.fromEntries([...parts].map(([name, xml]) => [name, strToU8(withoutSpans(xml), true)])), { level: 0 });
}
