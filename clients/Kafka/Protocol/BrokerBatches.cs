using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// Sends one broker a series of requests about many items. After the broker has failed to respond, the remaining
/// requests fail immediately, because each would wait for the whole timeout. Not thread-safe.
/// </summary>
internal sealed class BrokerBatches(BrokerCalls calls, BrokerView broker)
{
    private ServerApiException? _unreachable;
    private readonly HashSet<string> _deniedGroups = new(StringComparer.Ordinal);

    /// <summary>The groups for which a request has failed because this principal may not describe them.</summary>
    public IReadOnlySet<string> DeniedGroups => _deniedGroups;

    /// <summary>Sends one request, and returns the response or the failure.</summary>
    public async Task<CallResult<T>> TrySendAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        if (_unreachable is not null)
            return new CallResult<T>(default, _unreachable);
        try
        {
            return new CallResult<T>(await calls.RequestAsync(broker, request, cancellationToken));
        }
        catch (ServerApiException failure)
        {
            if (failure.InnerException is TimeoutException)
                _unreachable = failure;
            return new CallResult<T>(default, failure);
        }
    }

    /// <summary>Sends the items in as few requests as the limit and the broker's version allow.</summary>
    /// <returns>A result for every item.</returns>
    public async Task<Dictionary<TKey, Observed<TResult>>> SendAsync<TKey, TValue, TResult>(
        IEnumerable<TKey> items,
        int itemsPerRequest,
        Func<TKey[], BrokerRequest<Dictionary<TKey, CallResult<TValue>>>> createRequest,
        Func<TValue, TResult> convert,
        CancellationToken cancellationToken
    )
        where TKey : notnull
    {
        var results = new Dictionary<TKey, Observed<TResult>>();
        foreach (var chunk in items.Chunk(itemsPerRequest))
        {
            var request = createRequest(chunk);
            var response = await TrySendAsync(request, cancellationToken);
            var needsSingleItems =
                response.Failure?.InnerException is UnsupportedApiVersionException
                && createRequest(chunk[..1]).Versions != request.Versions;
            foreach (var item in chunk)
            {
                if (needsSingleItems)
                    response = await TrySendAsync(createRequest([item]), cancellationToken);
                var result = CallResult.OfItem(item, response, request.Operation);
                if (item is string group && result.Failure?.Code == (int)ErrorCode.GroupAuthorizationFailed)
                    _deniedGroups.Add(group);
                results[item] = result.Failure is null
                    ? new Observed<TResult>.Known(convert(result.GetOrThrow()))
                    : new Observed<TResult>.Unknown(result.Failure.Message);
            }
        }

        return results;
    }
}
