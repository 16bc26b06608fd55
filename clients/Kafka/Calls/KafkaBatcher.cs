using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>
/// Combines concurrent calls into one Kafka request, and gives each caller its own result. If Kafka rejects a whole
/// request, its halves are sent separately until only the invalid calls fail. Thread-safe.
/// </summary>
internal sealed class KafkaBatcher<TCall, TValue>
{
    private readonly Func<IReadOnlyList<TCall>, Task<IReadOnlyList<CallResult<TValue>>>> _send;
    private readonly CallBatcher<TCall, CallResult<TValue>> _batcher;

    /// <param name="nameOf">Calls with the same name never share a request, unless the name is null.</param>
    /// <param name="send">Sends one request and returns one result per call, in order.</param>
    public KafkaBatcher(
        Func<TCall, string?> nameOf,
        Func<TCall, int> weightOf,
        int maxWeight,
        Func<IReadOnlyList<TCall>, Task<IReadOnlyList<CallResult<TValue>>>> send
    )
    {
        _send = send;
        _batcher = new(nameOf, weightOf, maxWeight, SendAsync);
    }

    /// <inheritdoc cref="CallBatcher{TCall, TResponse}.RequestAsync"/>
    /// <exception cref="ServerApiException">The call failed, or its outcome is unknown.</exception>
    public async Task<TValue> RequestAsync(TCall call, CancellationToken cancellationToken) =>
        (await _batcher.RequestAsync(call, cancellationToken)).GetOrThrow();

    private async Task<IReadOnlyList<CallResult<TValue>>> SendAsync(IReadOnlyList<TCall> calls)
    {
        IReadOnlyList<CallResult<TValue>> results;
        try
        {
            results = await _send(calls);
        }
        catch (ServerApiException failure)
        {
            results = [.. calls.Select(_ => new CallResult<TValue>(default, failure))];
        }

        if (calls.Count == 1 || !IsRejectedAsWhole(results))
            return results;
        var half = calls.Count / 2;
        var first = await SendAsync([.. calls.Take(half)]);
        var second = await SendAsync([.. calls.Skip(half)]);
        return [.. first, .. second];
    }

    /// <summary>
    /// Returns whether one call or the size of the request may have caused all calls to fail. Most responses have no
    /// error field for the request, so Kafka repeats the error for each item. It has then applied none of them. A
    /// timeout or a lost connection never counts, because the request may have been applied.
    /// </summary>
    private static bool IsRejectedAsWhole(IReadOnlyList<CallResult<TValue>> results)
    {
        var code = results[0].Failure?.Code;
        var mayConcernRequest =
            (ErrorCode?)code is ErrorCode.PolicyViolation or ErrorCode.InvalidRequest or ErrorCode.Unknown;
        return mayConcernRequest && results.All(result => result.Failure?.Code == code);
    }
}

/// <summary>Creates the batchers for writes and for reads without parameters.</summary>
internal static class KafkaBatcher
{
    /// <summary>Creates a batcher whose result is false if the target of a removal did not exist.</summary>
    public static KafkaBatcher<TWrite, bool> ForWrites<TWrite>(
        Func<IReadOnlyList<TWrite>, Task<IReadOnlyList<CallResult<bool>>>> send
    )
        where TWrite : IBatchedWrite => new(write => write.Name, write => write.Weight, WriteBatch.MaxWeight, send);

    /// <summary>
    /// Returns a function whose concurrent callers share one read. The read always starts after the call.
    /// </summary>
    public static Func<CancellationToken, Task<T>> Share<T>(Func<Task<T>> read)
    {
        var batcher = new CallBatcher<object?, T>(_ => null, _ => 1, int.MaxValue, ReadOnceAsync);
        return cancellationToken => batcher.RequestAsync(null, cancellationToken);

        async Task<IReadOnlyList<T>> ReadOnceAsync(IReadOnlyList<object?> calls) =>
            [.. Enumerable.Repeat(await read(), calls.Count)];
    }
}
