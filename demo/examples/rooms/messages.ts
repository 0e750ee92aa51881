// The text of the rooms example, in English, Spanish and Brazilian Portuguese. The elements bring their own translations.

import { translate } from '../shared/language.ts'

export const text = translate({
  en: {
    title: 'Chat, files and calls',
    lead: 'Join a room and share its link. No account is needed, and no server stores what you send.',
    startCall: 'Start a call',
    joinCall: 'Join the call',
    audioOnly: 'Audio only',
    mute: 'Mute',
    unmute: 'Unmute',
    stopVideo: 'Stop video',
    startVideo: 'Start video',
    hangUp: 'Hang up',
    asking: 'Waiting for your permission…',
    alone: 'Waiting for others. Anyone in the room can see and hear you.',
    inCall: (count: number) => (count === 1 ? '1 other person is in the call.' : `${count} others are in the call.`),
    you: 'You',
    muted: 'muted',
    noVideo: 'no video',
    connecting: 'Connecting…',
    unreachable: 'No direct connection. This network may need a TURN server.',
    errors: {
      insecure: 'Browsers allow calls only on HTTPS pages and on localhost. Chat and files still work here.',
      lost: 'The call ended because the microphone is no longer available.',
      other: 'The call could not start.',
      camera: {
        denied:
          'Access to the camera or microphone was denied. Allow it in your browser’s site settings, or choose “Audio only”.',
        missing: 'No camera or microphone was found. Connect one, or choose “Audio only”.',
        busy: 'The camera or microphone could not start. Close other apps that use it, or choose “Audio only”.',
      },
      microphone: {
        denied: 'Access to the microphone was denied. Allow it in your browser’s site settings, then try again.',
        missing: 'No microphone was found. Connect one, then try again.',
        busy: 'The microphone could not start. Close other apps that use it, then try again.',
      },
    },
    vote: 'Hold a vote in this room',
    gossip: 'Watch gossip spread through this room',
  },
  es: {
    title: 'Chat, archivos y llamadas',
    lead: 'Entra en una sala y comparte su enlace. No necesitas una cuenta, y ningún servidor guarda lo que envías.',
    startCall: 'Iniciar una llamada',
    joinCall: 'Unirse a la llamada',
    audioOnly: 'Solo audio',
    mute: 'Silenciar',
    unmute: 'Activar el micrófono',
    stopVideo: 'Detener el video',
    startVideo: 'Iniciar el video',
    hangUp: 'Colgar',
    asking: 'Esperando tu permiso…',
    alone: 'Esperando a los demás. Cualquiera en la sala puede verte y oírte.',
    inCall: count => (count === 1 ? 'Hay otra persona en la llamada.' : `Hay otras ${count} personas en la llamada.`),
    you: 'Tú',
    muted: 'en silencio',
    noVideo: 'sin video',
    connecting: 'Conectando…',
    unreachable: 'No hay conexión directa. Puede que esta red necesite un servidor TURN.',
    errors: {
      insecure:
        'Los navegadores solo permiten llamadas en páginas HTTPS y en localhost. El chat y los archivos sí funcionan aquí.',
      lost: 'La llamada terminó porque el micrófono ya no está disponible.',
      other: 'No se pudo iniciar la llamada.',
      camera: {
        denied:
          'Se denegó el acceso a la cámara o al micrófono. Permítelo en la configuración del sitio de tu navegador o elige «Solo audio».',
        missing: 'No se encontró la cámara o el micrófono. Conecta el dispositivo o elige «Solo audio».',
        busy: 'No se pudo iniciar la cámara o el micrófono. Cierra las aplicaciones que los usen o elige «Solo audio».',
      },
      microphone: {
        denied:
          'Se denegó el acceso al micrófono. Permítelo en la configuración del sitio de tu navegador y vuelve a intentarlo.',
        missing: 'No se encontró ningún micrófono. Conecta uno y vuelve a intentarlo.',
        busy: 'No se pudo iniciar el micrófono. Cierra las aplicaciones que lo usen y vuelve a intentarlo.',
      },
    },
    vote: 'Votar en esta sala',
    gossip: 'Mira cómo se difunde un rumor en esta sala',
  },
  pt: {
    title: 'Chat, arquivos e chamadas',
    lead: 'Entre em uma sala e compartilhe o link. Não é preciso ter conta, e nenhum servidor guarda o que você envia.',
    startCall: 'Iniciar uma chamada',
    joinCall: 'Participar da chamada',
    audioOnly: 'Só áudio',
    mute: 'Silenciar',
    unmute: 'Ativar o microfone',
    stopVideo: 'Parar o vídeo',
    startVideo: 'Iniciar o vídeo',
    hangUp: 'Desligar',
    asking: 'Aguardando sua permissão…',
    alone: 'Aguardando os outros. Qualquer pessoa na sala pode ver e ouvir você.',
    inCall: count => (count === 1 ? 'Há outra pessoa na chamada.' : `Há outras ${count} pessoas na chamada.`),
    you: 'Você',
    muted: 'sem som',
    noVideo: 'sem vídeo',
    connecting: 'Conectando…',
    unreachable: 'Não há conexão direta. Esta rede pode precisar de um servidor TURN.',
    errors: {
      insecure:
        'Os navegadores só permitem chamadas em páginas HTTPS e em localhost. O chat e os arquivos continuam funcionando aqui.',
      lost: 'A chamada terminou porque o microfone não está mais disponível.',
      other: 'Não foi possível iniciar a chamada.',
      camera: {
        denied:
          'O acesso à câmera ou ao microfone foi negado. Permita-o nas configurações do site no navegador ou escolha “Só áudio”.',
        missing: 'A câmera ou o microfone não foi encontrado. Conecte o dispositivo ou escolha “Só áudio”.',
        busy: 'Não foi possível iniciar a câmera ou o microfone. Feche os aplicativos que os usam ou escolha “Só áudio”.',
      },
      microphone: {
        denied: 'O acesso ao microfone foi negado. Permita-o nas configurações do site no navegador e tente de novo.',
        missing: 'Nenhum microfone foi encontrado. Conecte um e tente de novo.',
        busy: 'Não foi possível iniciar o microfone. Feche os aplicativos que o usam e tente de novo.',
      },
    },
    vote: 'Fazer uma votação nesta sala',
    gossip: 'Veja um rumor se espalhar nesta sala',
  },
})
