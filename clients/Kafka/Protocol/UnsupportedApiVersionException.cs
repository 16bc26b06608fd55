namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>The broker and this client have no version of a request in common.</summary>
internal sealed class UnsupportedApiVersionException(ApiRange clientRange, ApiRange? brokerRange)
    : Exception(
        brokerRange is null
            ? $"the broker does not support the request {clientRange.Key}"
            : $"the broker supports version {brokerRange} of {clientRange.Key}, but GitOpsKafka "
                + $"requires version {clientRange}"
    );
