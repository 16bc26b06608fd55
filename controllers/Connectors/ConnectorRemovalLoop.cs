using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>Finalizes the KafkaConnectors that are being deleted.</summary>
internal sealed class ConnectorRemovalLoop(ConnectorRemover remover) : RemovalLoop(ResourceKinds.Connectors, remover);
