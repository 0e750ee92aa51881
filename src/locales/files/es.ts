// Spanish texts of <swarm-files>.

import type { FilesTexts } from './texts.ts'

export const es: FilesTexts = {
  title: 'Archivos',
  hint: 'Suelta aquí archivos para todos en la sala. Puedes irte en cuanto otra persona los tenga.',
  choose: 'Elegir archivos',
  none: 'Nadie ha compartido un archivo todavía.',
  reading: (name, percent) => `Leyendo ${name}: ${percent}`,
  failed: name => `No se pudo leer ${name}. Elígelo otra vez.`,
  withdrawn: name => `Ya no compartes ${name}: se modificó, se movió o se eliminó. Elígelo otra vez.`,
  tooLarge: (name, sizeMax) => `${name} es demasiado grande. Un archivo puede tener hasta ${sizeMax}.`,
  copies: (count, memberCount) => `${count} de ${memberCount} personas lo tienen`,
  everybody: 'todos lo tienen',
  onlyYou: 'solo tú lo tienes',
  waiting: 'nadie aquí lo tiene completo',
  progress: name => `Progreso de ${name}`,
  complete: name => `${name} está completo.`,
  forged: names => `Se rechazaron partes falsas. Venían de ${names}.`,
  unnamed: 'un invitado',
  download: 'Descargar',
  save: 'Guardar',
  cancel: 'Cancelar',
  remove: 'Quitar',
}
