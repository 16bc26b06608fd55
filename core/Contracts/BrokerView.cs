namespace GitOpsKafka.Core.Contracts;

public sealed record BrokerView(int Id, string Host, int Port, string? Rack);
