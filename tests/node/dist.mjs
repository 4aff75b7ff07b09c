// The site under test: dist/, or the folder in QUORATE_DIST.
import { pathToFileURL } from "node:url";

const { QUORATE_DIST } = process.env;
export const DIST = QUORATE_DIST ? pathToFileURL(`${QUORATE_DIST}/`) : new URL("../../dist/", import.meta.url);
