using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Cli.Observed;

/// <summary>
/// Retries the reads of a command that fail with a transient Kafka error. A command queries Kafka only once, unlike the
/// reconciler and the worker, which have retry loops of their own. Owns <paramref name="admins"/>. Thread-safe.
/// </summary>
internal sealed class RetryingKafkaAdmins(IKafkaAdminProvider admins, TimeProvider time)
    : IKafkaAdminProvider,
        IDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan TransientErrorTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Short, because a cluster's Service is often unreachable from the machine that runs the CLI.</summary>
    private static readonly TimeSpan NoResponseTimeout = TimeSpan.FromSeconds(1);

    public IKafkaAdmin For(ResourceKey cluster) => new RetryingAdmin(admins.For(cluster), time);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => admins.ForRegistry(registry);

    public void Dispose() => (admins as IDisposable)?.Dispose();

    private static TimeSpan RetryTimeout(ServerApiException failure) =>
        failure switch
        {
            { IsRejection: true } => TimeSpan.Zero,
            { Reason: ServerApiException.QuotaReason } => TransientErrorTimeout,
            { Code: null } => NoResponseTimeout,
            { Code: { } code } => TransientErrors.Contains((ErrorCode)code) ? TransientErrorTimeout : TimeSpan.Zero,
        };

    private sealed class RetryingAdmin(IKafkaAdmin admin, TimeProvider time) : DelegatingKafkaAdmin
    {
        protected override async Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            var started = time.GetTimestamp();
            while (true)
            {
                try
                {
                    return await invoke(admin);
                }
                catch (ServerApiException failure)
                    when (!call.IsWrite && time.GetElapsedTime(started) < RetryTimeout(failure))
                {
                    await Task.Delay(RetryDelay, time, cancellationToken);
                }
            }
        }
    }
}
