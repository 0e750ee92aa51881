// Spanish texts of <swarm-live-cluster>.

import type { BackendTexts } from './texts.ts'

export const es: BackendTexts = {
  title: 'Ejecutar en pares reales',
  introduction:
    'Entra en esta sala para ejecutar el protocolo en varios navegadores. Sus nodos se reparten entre los participantes, y cada página muestra el clúster completo. Los participantes pueden ver la dirección de red de los demás.',
  joining: 'Entrando en el clúster…',
  participantCount: participants =>
    participants === 1
      ? 'No hay más participantes: esta página aloja todos los nodos'
      : `${participants} participantes`,
  you: 'tú',
  unnamed: 'Invitado',
  notHosted: 'Sin alojar',
  hostsNothing: 'no aloja nodos',
  nodesByParticipant: 'Nodos por participante',
  room: 'Sala e invitación',
  liveHint: 'Pulsa reproducir para seguir la ejecución en directo. Puedes ver eventos anteriores mientras continúa.',
  showLiveRun: 'Mostrar la ejecución en directo',
  showPreviousRun: 'Mostrar la ejecución anterior',
  restart: 'Reiniciar para todos…',
  restartHint:
    'Todos los nodos arrancan de nuevo con discos vacíos y la configuración actual de este laboratorio. La grabación de la ejecución actual se conserva en todas las páginas.',
  confirmRestart: participants =>
    participants === 1 ? 'Reiniciar' : `Reiniciar para los ${participants} participantes`,
  cancel: 'Cancelar',
  recordingFull: 'La grabación está llena y no se muestran eventos nuevos. Reinicia para continuar.',
  left: 'Has salido del clúster. La grabación se conserva aquí, y en «Compartir» puedes repetirla en el simulador.',
  runProblem:
    'Una parte de la ejecución falló, así que lo que se muestra puede estar incompleto. Los detalles están en la consola del navegador.',
  failed: {
    join: 'No se pudo entrar en el clúster. Recarga la página, o usa otra sala si vuelve a fallar. Los detalles están en la consola del navegador.',
    restart:
      'No se pudo reiniciar el clúster. Inténtalo de nuevo o recarga la página. Los detalles están en la consola del navegador.',
  },
  tooManyNodes: {
    join: nodesMax =>
      `No se pudo entrar en el clúster: los pares reales ejecutan como máximo ${nodesMax} nodos. Elige menos nodos, sal de la sala y vuelve a entrar.`,
    restart: nodesMax =>
      `No se pudo reiniciar el clúster: los pares reales ejecutan como máximo ${nodesMax} nodos. Elige menos nodos.`,
  },
  error: 'Se produjo un error',
}
