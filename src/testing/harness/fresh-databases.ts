// Before each test file that shares its process with others: no database of the file before is left.

import { IDBFactory } from 'fake-indexeddb';

globalThis.indexedDB = new IDBFactory();
