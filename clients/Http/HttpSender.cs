namespace GitOpsKafka.Clients.Http;

/// <inheritdoc cref="ExternalHttpClient.SendAsync"/>
internal delegate Task<HttpResponseMessage> HttpSender(HttpRequestMessage request, CancellationToken cancellationToken);
