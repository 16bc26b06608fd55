using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>Requests that <see cref="KafkaFaultProxy"/> fails. Thread-safe.</summary>
/// <param name="count">Number of requests to fail.</param>
internal sealed class RequestFault(short apiKey, string topic, ErrorCode error, int count)
{
    private int _requestCount;

    public short ApiKey => apiKey;

    public string Topic => topic;

    public ErrorCode Error => error;

    /// <summary>Completes when the proxy has received the first request.</summary>
    public TaskCompletionSource Intercepted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the proxy has received a matching request that it does not fail.</summary>
    public TaskCompletionSource NextRequestSeen { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The proxy withholds the response until the test completes this.</summary>
    public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Counts a matching request and returns whether it must fail.</summary>
    public bool TryIntercept()
    {
        var mustFail = Interlocked.Increment(ref _requestCount) <= count;
        (mustFail ? Intercepted : NextRequestSeen).TrySetResult();
        return mustFail;
    }
}
