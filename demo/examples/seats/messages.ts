// The text of the seat booking example, in English, Spanish and Brazilian Portuguese.

import { translate } from '../shared/language.ts'

export const text = translate({
  en: {
    title: 'Seat booking',
    lead: 'The peers in this room run Raft, so each seat is sold only once, even if two people pick it at the same time.',
    waiting: 'Waiting for a peer that has the seat map. If none comes back, start a new room.',
    stage: 'Stage',
    free: 'Free',
    yours: 'Yours',
    taken: 'Taken',
    unsure: 'Unknown',
    pickSeat: 'Select a seat to book it. Select it again to cancel.',
    book: {
      pending: (seat: string) => `Booking ${seat}…`,
      done: (seat: string) => `You booked ${seat}.`,
      taken: (seat: string) => `Booking failed: someone else has ${seat}.`,
      refused: (seat: string) => `Booking failed: ${seat} was not booked. Try again when booking is available.`,
      unknown: (seat: string) =>
        `Outcome unknown: your booking of ${seat} was not confirmed, but it may still commit. Select the seat again to retry.`,
    },
    cancel: {
      pending: (seat: string) => `Canceling ${seat}…`,
      done: (seat: string) => `You canceled your booking of ${seat}.`,
      taken: (seat: string) => `Someone else has ${seat} now.`,
      refused: (seat: string) => `Cancellation failed: ${seat} is still booked. Try again when booking is available.`,
      unknown: (seat: string) =>
        `Outcome unknown: your cancellation of ${seat} was not confirmed, but it may still commit. Select the seat again to retry.`,
    },
    replicas: 'Replicas',
    available: (up: number, all: number) => `Available. Voters reachable: ${up} of ${all}.`,
    noMajority: (up: number, all: number) =>
      `Unavailable: no majority. Voters reachable: ${up} of ${all}. Booking resumes when enough of them return.`,
    connecting: 'Looking for a leader…',
    disconnected: 'This tab is offline. Booking resumes when it reconnects.',
    storageFull: 'Unavailable: this device or a voter has no storage space left. Booking resumes when there is space.',
    stopped: 'This replica has stopped. Reload the page to join again.',
    incompatible: 'Some peers run another version of this app. Reload the page on every device.',
    archived: 'This tab had a seat map with bookings that are missing from the current one.',
    download: 'Download it',
    discard: 'Discard it',
    you: 'You',
    unnamed: 'Unnamed peer',
    unreachable: 'Unreachable',
    leader: 'Voter, leader',
    voter: 'Voter',
    learner: 'Learner',
    votersHint:
      'A booking commits once a majority of the voters has saved it. With three peers, any one of them can fail.',
    offline: 'Take this tab offline',
    recover: 'Recover…',
    recoverTitle: 'Continue without the missing voters?',
    recoverWarning:
      'Recovery can lose confirmed bookings, so a seat could be sold twice. The recovered seat map will lack the bookings that only the missing voters have saved. Recover only if those voters are not coming back.',
    recoverAnyway: 'Recover anyway',
    recovering: 'Recovering…',
    recoveryFailed: 'Recovery did not finish. Try again.',
    recovered: 'The seat map was recovered after it lost its majority. Check that your bookings are still there.',
  },
  es: {
    title: 'Reserva de asientos',
    lead: 'Los pares de esta sala ejecutan Raft, así que cada asiento se vende una sola vez, aunque dos personas lo elijan al mismo tiempo.',
    waiting: 'Esperando a un par que tenga el mapa de asientos. Si ninguno vuelve, crea una sala nueva.',
    stage: 'Escenario',
    free: 'Libre',
    yours: 'Tuyo',
    taken: 'Ocupado',
    unsure: 'Incierto',
    pickSeat: 'Elige un asiento para reservarlo. Elígelo de nuevo para cancelar.',
    book: {
      pending: seat => `Reservando ${seat}…`,
      done: seat => `Reservaste ${seat}.`,
      taken: seat => `La reserva falló: otra persona tiene ${seat}.`,
      refused: seat => `La reserva falló: ${seat} no se reservó. Reinténtalo cuando el servicio esté disponible.`,
      unknown: seat =>
        `Resultado desconocido: tu reserva de ${seat} no se confirmó, pero aún podría aplicarse. Elige el asiento de nuevo para reintentar.`,
    },
    cancel: {
      pending: seat => `Cancelando ${seat}…`,
      done: seat => `Cancelaste tu reserva de ${seat}.`,
      taken: seat => `Ahora otra persona tiene ${seat}.`,
      refused: seat => `La cancelación falló: ${seat} sigue reservado. Reinténtalo cuando el servicio esté disponible.`,
      unknown: seat =>
        `Resultado desconocido: tu cancelación de ${seat} no se confirmó, pero aún podría aplicarse. Elige el asiento de nuevo para reintentar.`,
    },
    replicas: 'Réplicas',
    available: (up, all) => `Disponible. Votantes accesibles: ${up} de ${all}.`,
    noMajority: (up, all) =>
      `No disponible: no hay mayoría. Votantes accesibles: ${up} de ${all}. Las reservas se reanudan cuando vuelvan suficientes.`,
    connecting: 'Buscando un líder…',
    disconnected: 'Esta pestaña está sin conexión. Las reservas se reanudan cuando vuelva a conectarse.',
    storageFull:
      'No disponible: este dispositivo o un votante se quedó sin espacio de almacenamiento. Las reservas se reanudan cuando haya espacio.',
    stopped: 'Esta réplica se detuvo. Recarga la página para volver a unirte.',
    incompatible:
      'Algunos pares ejecutan otra versión de esta aplicación. Recarga la página en todos los dispositivos.',
    archived: 'Esta pestaña tenía un mapa de asientos con reservas que faltan en el actual.',
    download: 'Descargarlo',
    discard: 'Descartarlo',
    you: 'Tú',
    unnamed: 'Par sin nombre',
    unreachable: 'Inaccesible',
    leader: 'Votante, líder',
    voter: 'Votante',
    learner: 'Aprendiz',
    votersHint:
      'Una reserva se confirma cuando la mayoría de los votantes la ha guardado. Con tres pares, puede fallar cualquiera de ellos.',
    offline: 'Desconectar esta pestaña',
    recover: 'Recuperar…',
    recoverTitle: '¿Continuar sin los votantes ausentes?',
    recoverWarning:
      'La recuperación puede perder reservas confirmadas, por lo que un asiento podría venderse dos veces. Al mapa recuperado le faltarán las reservas que solo guardaron los votantes ausentes. Recupera solo si esos votantes no van a volver.',
    recoverAnyway: 'Recuperar de todos modos',
    recovering: 'Recuperando…',
    recoveryFailed: 'La recuperación no terminó. Inténtalo de nuevo.',
    recovered: 'El mapa de asientos se recuperó tras perder la mayoría. Comprueba que tus reservas siguen ahí.',
  },
  pt: {
    title: 'Reserva de assentos',
    lead: 'Os pares desta sala executam o Raft, então cada assento é vendido uma única vez, mesmo que duas pessoas o escolham ao mesmo tempo.',
    waiting: 'Aguardando um par que tenha o mapa de assentos. Se nenhum voltar, crie uma nova sala.',
    stage: 'Palco',
    free: 'Livre',
    yours: 'Seu',
    taken: 'Ocupado',
    unsure: 'Incerto',
    pickSeat: 'Escolha um assento para reservá-lo. Escolha-o de novo para cancelar.',
    book: {
      pending: seat => `Reservando ${seat}…`,
      done: seat => `Você reservou ${seat}.`,
      taken: seat => `A reserva falhou: outra pessoa tem ${seat}.`,
      refused: seat =>
        `A reserva falhou: ${seat} não foi reservado. Tente de novo quando o serviço estiver disponível.`,
      unknown: seat =>
        `Resultado desconhecido: sua reserva de ${seat} não foi confirmada, mas ainda pode ser aplicada. Escolha o assento de novo para repetir.`,
    },
    cancel: {
      pending: seat => `Cancelando ${seat}…`,
      done: seat => `Você cancelou sua reserva de ${seat}.`,
      taken: seat => `Agora outra pessoa tem ${seat}.`,
      refused: seat =>
        `O cancelamento falhou: ${seat} continua reservado. Tente de novo quando o serviço estiver disponível.`,
      unknown: seat =>
        `Resultado desconhecido: seu cancelamento de ${seat} não foi confirmado, mas ainda pode ser aplicado. Escolha o assento de novo para repetir.`,
    },
    replicas: 'Réplicas',
    available: (up, all) => `Disponível. Votantes acessíveis: ${up} de ${all}.`,
    noMajority: (up, all) =>
      `Indisponível: não há maioria. Votantes acessíveis: ${up} de ${all}. As reservas continuam quando votantes suficientes voltarem.`,
    connecting: 'Procurando um líder…',
    disconnected: 'Esta aba está sem conexão. As reservas continuam quando ela se reconectar.',
    storageFull:
      'Indisponível: este dispositivo ou um votante ficou sem espaço de armazenamento. As reservas continuam quando houver espaço.',
    stopped: 'Esta réplica parou. Recarregue a página para entrar de novo.',
    incompatible: 'Alguns pares executam outra versão deste aplicativo. Recarregue a página em todos os dispositivos.',
    archived: 'Esta aba tinha um mapa de assentos com reservas que faltam no atual.',
    download: 'Baixá-lo',
    discard: 'Descartá-lo',
    you: 'Você',
    unnamed: 'Par sem nome',
    unreachable: 'Inacessível',
    leader: 'Votante, líder',
    voter: 'Votante',
    learner: 'Aprendiz',
    votersHint:
      'Uma reserva é confirmada quando a maioria dos votantes a salvou. Com três pares, qualquer um deles pode falhar.',
    offline: 'Desconectar esta aba',
    recover: 'Recuperar…',
    recoverTitle: 'Continuar sem os votantes ausentes?',
    recoverWarning:
      'A recuperação pode perder reservas confirmadas, então um assento pode ser vendido duas vezes. O mapa recuperado não terá as reservas que só os votantes ausentes salvaram. Recupere apenas se esses votantes não forem voltar.',
    recoverAnyway: 'Recuperar mesmo assim',
    recovering: 'Recuperando…',
    recoveryFailed: 'A recuperação não terminou. Tente de novo.',
    recovered: 'O mapa de assentos foi recuperado após perder a maioria. Confira se suas reservas continuam lá.',
  },
})
