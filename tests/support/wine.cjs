// Wine 8 rejects the options of TCP keep-alive, so every `fetch` would fail to connect.
process.binding("tcp_wrap").TCP.prototype.setKeepAlive = () => 0;
