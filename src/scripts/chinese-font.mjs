// Makes sure that the page tests have a font for Chinese. Without one, they would measure empty boxes.
import { spawnSync } from 'node:child_process';
import { ensurePackages } from './debian-packages.mjs';

const PACKAGE = 'fonts-noto-cjk';

/** The page uses the system's fonts, and only Linux comes without a Chinese one. @returns {boolean} */
export const hasChineseFont = () =>
  process.platform !== 'linux' ||
  Boolean(spawnSync('fc-list', [':lang=zh-cn', 'family'], { encoding: 'utf8' }).stdout);

export const NO_CHINESE_FONT = `The language sweep needs a Chinese font. On Debian: apt-get install fontconfig ${PACKAGE}`;

/** Only the tests that need the font fail without it. @returns {Promise<void>} */
export async function ensureChineseFont() {
  if (hasChineseFont()) return;
  console.log(`There is no Chinese font here, so the tests try to install ${PACKAGE} …`);
  if (!(await ensurePackages(['fontconfig', PACKAGE]))) console.error(NO_CHINESE_FONT);
}
