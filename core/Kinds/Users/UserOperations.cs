using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>The records that outlive a KafkaUser.</summary>
public static class UserOperations
{
    /// <summary>The <see cref="OperationKey.Request"/> of every record of the type <see cref="History"/>.</summary>
    public const string HistoryRequest = "credentials";

    /// <summary>Removes a deleted user from Kafka when its cluster returns.</summary>
    public static OperationType<PostponedRemoval> Removal { get; } =
        new UserRemoval { IsCancelable = true, OutlivesResource = true };

    /// <summary>Stores a <see cref="UserHistory"/>. Its record is finished from the start.</summary>
    public static OperationType History { get; } = new("user-history") { KeepsState = true };

    private sealed class UserRemoval() : OperationType<PostponedRemoval>("user-removal")
    {
        internal override IEnumerable<FollowUp> ListFollowUps(KafkaOperation record)
        {
            var summary = $"remove from user {record.Spec.Target} its access, unless it is declared again";
            yield return new FollowUp(record.Parent, FollowUpAction.Request, summary);
            if (record.Spec.Parameters is not null && ParametersOf(record).Secret is { } name)
            {
                yield return new FollowUp(record.Parent, FollowUpAction.Delete, "delete a retained credential")
                {
                    Objects = [new ObjectKey(ResourceType.Secrets, record.Resource.Namespace, name)],
                };
            }
        }
    }
}
