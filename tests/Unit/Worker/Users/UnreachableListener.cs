namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>A cluster that responds to everything except logins.</summary>
internal sealed class UnreachableListener(IKafkaAdmin inner) : DelegatingKafkaAdmin, IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => this;

    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) =>
        call.Operation == nameof(IKafkaAdmin.ProbeLoginAsync)
            ? throw new ServerApiException(isRejection: false, "no response within 5 s")
            : invoke(inner);
}
