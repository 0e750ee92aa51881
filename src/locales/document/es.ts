// Spanish texts of all elements that show a shared document.

import type { DocumentTexts } from './texts.ts'

export const es: DocumentTexts = {
  opening: 'Abriendo…',
  couldNotOpen: 'No se pudo abrir',
  badLength: (field, least, most, got) => `${field}: se esperaban de ${least} a ${most} caracteres y hay ${got}`,
  badOwner: 'owner: se esperaba una clave pública de 64 dígitos hexadecimales',
  badPermit: 'permit: el permiso de escritura no es válido para este documento',
  syncStatus: {
    noRoom: () => 'Solo en este navegador',
    offline: () => 'Sin conexión: los cambios se enviarán después',
    alone: () => 'No hay nadie más',
    onlyReaders: () => 'Solo hay lectores: esta copia puede estar desactualizada',
    syncing: () => 'Sincronizando…',
    synced: others => (others === 1 ? 'Sincronizado con otra persona' : `Sincronizado con otras ${others} personas`),
  },
  receivedPercent: percent => `${percent} %`,
  storageStatus: { opening: 'Abriendo…', saving: 'Guardando…', saved: 'Guardado', memory: 'Sin guardar' },
  storageError: {
    missing: 'Este navegador no puede guardar datos de esta página. Guarda una copia antes de cerrar la pestaña.',
    blocked: 'Otra pestaña impide guardar este documento. Se volverá a intentar.',
    full: 'El disco está lleno. Los cambios nuevos solo existen en esta pestaña hasta que haya espacio.',
    damaged: 'Una parte de los datos guardados está dañada y no se pudo leer. El resto se ha cargado.',
    failed: 'No se pudo guardar. Se volverá a intentar.',
  },
  unauthorizedEdit: 'Se rechazó un cambio de alguien sin permiso de escritura.',
  notShared: 'No tienes permiso de escritura: tus cambios no se comparten.',
  incompatiblePeer:
    'Un par usa una versión más nueva de esta página, y aquí no se pueden leer sus cambios. Recarga la página.',
  documentTooLarge:
    'El documento ha alcanzado su tamaño máximo: no se pudieron añadir algunos cambios de otras personas.',
  editTooLarge:
    'Tu cambio es demasiado grande para compartirlo. Deshazlo y recarga la página para que los demás vuelvan a recibir tus cambios.',
  maliciousPeer: 'Un par envió datos no válidos y fue desconectado. El documento no ha cambiado.',
  readOnly: 'Solo lectura',
  noWritePermission: 'Solo lectura: el propietario no te ha dado permiso de escritura',
  canWrite: 'puede escribir',
  collaborators: 'Personas en este documento',
  you: 'tú',
  unnamed: 'Invitado',
  moreCollaborators: count => `y ${count} más`,
  joined: name => `${name} ha entrado.`,
  left: name => `${name} ha salido.`,
  yourName: 'Tu nombre',
  saveName: 'Guardar',
  undo: 'Deshacer',
  redo: 'Rehacer',
  tools: 'Herramientas',
  invite: 'Invitar',
  versions: 'Versiones',
  versionsHint:
    'Las versiones se guardan en este navegador. Restaurar una es un cambio nuevo y conserva lo que otros escriban mientras tanto.',
  noVersions: 'Todavía no se ha guardado ninguna versión.',
  versionName: 'Nombre de la versión',
  saveVersion: 'Guardar esta versión',
  versionSaved: name => `Versión «${name}» guardada.`,
  currentVersion: 'Versión actual',
  beforeRestoring: name => `Antes de restaurar «${name}»`,
  restoreVersion: 'Restaurar',
  versionRestored: name => `Versión «${name}» restaurada.`,
  deleteVersion: 'Eliminar',
}
