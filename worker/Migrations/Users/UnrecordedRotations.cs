using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Worker.Migrations.Users;

/// <summary>
/// Recognizes a password rotation that a release before 0.2.0 has not completed. Its password has no revision, so
/// nothing shows whether Kafka has the password of the Secret. Pure.
/// </summary>
internal static class UnrecordedRotations
{
    public static UnfinishedOperation? Find(KubeObject live)
    {
        if (
            live.Key.Type.Kind != KafkaUser.KindName
            || live.Annotation(MetadataKeys.Rotate) is not { } request
            || ResourceJson.TryRead<KafkaUser>(live.Json)
                is not {
                    Spec.Authentication.Type: ListenerAuthenticationType.ScramSha512,
                    Status: { Secret: not null, PasswordRevision: null } status,
                } user
            || request == status.Rotation
        )
            return null;

        return new UnfinishedOperation(
            user.Key,
            $"the password rotation {request} is not complete",
            $"wait until status.rotation is {request}, and fix what the condition Ready reports if that does not happen"
        );
    }
}
