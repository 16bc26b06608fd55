using GitOpsKafka.Core.Credentials;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

/// <summary>
/// A fake admin client that supports only configuration changes. A call fails if the client has been disposed of.
/// </summary>
internal sealed class DisposableAdminFake(KafkaCredentials? credentials) : KafkaAdminStub, IDisposable
{
    public KafkaCredentials? Credentials => credentials;

    public int Calls { get; private set; }

    public bool IsDisposed { get; private set; }

    /// <summary>The exception that every call throws, or null if calls succeed.</summary>
    public ServerApiException? Failure { get; set; }

    /// <summary>Blocks calls until it completes. If it is null, calls do not wait.</summary>
    public TaskCompletionSource? Gate { get; set; }

    public override async Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        Calls++;
        if (Gate is not null)
            await Gate.Task;
        ObjectDisposedException.ThrowIf(IsDisposed, this);
        if (Failure is not null)
            throw Failure;
    }

    public void Dispose() => IsDisposed = true;
}
