using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

/// <summary>Finalizes the KafkaUsers that are being deleted.</summary>
internal sealed class UserRemovalLoop(UserRemover remover) : RemovalLoop(ResourceKinds.Users, remover);
