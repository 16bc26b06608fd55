namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>The broker is not the controller, and only the controller can serve the request.</summary>
internal sealed class NotControllerException() : Exception("the broker is not the controller");
