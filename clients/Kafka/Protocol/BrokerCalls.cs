using System.Net.Sockets;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>Sends requests to individual brokers. Thread-safe.</summary>
internal sealed class BrokerCalls
{
    /// <summary>The id of a broker that is known only by its address.</summary>
    public const int UnknownBrokerId = -1;

    private readonly BrokerPool? _pool;
    private readonly ClientSecurity? _security;
    private readonly IPortForwarder? _forwarder;
    private readonly TimeSpan _timeout;

    /// <summary>Creates a client that opens a new connection for each request.</summary>
    /// <param name="timeout">The timeout for one broker.</param>
    public BrokerCalls(ClientSecurity security, TimeSpan timeout, IPortForwarder? forwarder = null)
    {
        _security = security;
        _timeout = timeout;
        _forwarder = forwarder;
    }

    private BrokerCalls(TimeSpan timeout, BrokerPool pool)
    {
        _timeout = timeout;
        _pool = pool;
    }

    /// <summary>Creates a client that reuses connections.</summary>
    /// <param name="timeout">The timeout for one broker, including the wait for a free connection.</param>
    public static BrokerCalls Pooled(BrokerPool pool, TimeSpan timeout) => new(timeout, pool);

    /// <summary>Sends the request in a version that both sides support.</summary>
    /// <exception cref="ServerApiException">
    /// The broker did not respond, reported an error, or supports no common version of the request. The last case is a
    /// rejection.
    /// </exception>
    public async Task<T> RequestAsync<T>(
        BrokerView broker,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await SendAsync(broker, request, cancellationToken);
        }
        catch (Exception exception)
            when (exception
                    is SocketException
                        or IOException
                        or ConnectionException
                        or TimeoutException
                        or NotControllerException
                        or UnsupportedApiVersionException
            )
        {
            throw new ServerApiException(
                exception is UnsupportedApiVersionException,
                $"{request.Operation}: {DisplayName(broker)}: {exception.Message}",
                exception
            )
            {
                Code = (int?)ErrorOf(exception),
                ConnectionFailure = FailureOf(exception),
            };
        }
    }

    /// <summary>
    /// Tries the brokers in order until one responds. The request must be idempotent, because a broker that did not
    /// respond may have applied it.
    /// </summary>
    /// <param name="brokers">The live brokers.</param>
    /// <inheritdoc cref="RequestAsync{T}"/>
    public async Task<T> RequestAnyAsync<T>(
        ImmutableArray<BrokerView> brokers,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        var failure = new ServerApiException(isRejection: false, $"{request.Operation}: no broker is available");
        foreach (var broker in brokers)
        {
            try
            {
                return await RequestAsync(broker, request, cancellationToken);
            }
            catch (ServerApiException exception) when (exception.InnerException is not null)
            {
                // A broker that is down must not hide that the others reject this client or lack this request.
                if (!IsPermanent(failure) || IsPermanent(exception))
                    failure = exception;
            }
        }

        throw failure;
    }

    /// <summary>Sends the request to all brokers concurrently.</summary>
    /// <returns>The response of each broker by id, or the reason why there is none.</returns>
    public async Task<ImmutableSortedDictionary<int, Observed<T>>> RequestEachAsync<T>(
        ImmutableArray<BrokerView> brokers,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        var responses = await Task.WhenAll(
            brokers.Select(broker => TryRequestAsync(broker, request, cancellationToken))
        );
        return brokers.Zip(responses).ToImmutableSortedDictionary(pair => pair.First.Id, pair => pair.Second);
    }

    /// <summary>Sends the request and returns the response, or the reason why there is none.</summary>
    public async Task<Observed<T>> TryRequestAsync<T>(
        BrokerView broker,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return new Observed<T>.Known(await RequestAsync(broker, request, cancellationToken));
        }
        catch (ServerApiException failure)
        {
            return new Observed<T>.Unknown(failure.Message);
        }
    }

    private static ErrorCode? ErrorOf(Exception exception) =>
        exception switch
        {
            NotControllerException => ErrorCode.NotController,
            UnsupportedApiVersionException => ErrorCode.UnsupportedVersion,
            ConnectionException { InnerException.InnerException: KafkaException rejection } => rejection.Error.Code,
            _ => null,
        };

    private static ConnectionFailure? FailureOf(Exception exception) =>
        exception is NotControllerException or UnsupportedApiVersionException
            ? null
            : ConnectionException.FailureOf(exception) ?? ConnectionFailure.BrokerUnreachable;

    private static bool IsPermanent(ServerApiException failure) =>
        failure.IsRejection || failure.ConnectionFailure is not (null or ConnectionFailure.BrokerUnreachable);

    private static string DisplayName(BrokerView broker) =>
        broker.Id == UnknownBrokerId ? $"{broker.Host}:{broker.Port}" : $"broker {broker.Id}";

    private async Task<T> SendAsync<T>(BrokerView broker, BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(_timeout);
        try
        {
            if (_pool is not null)
                return await _pool.SendAsync(broker, request, deadline.Token);
            using var session = await _security!.OpenAsync(broker, _forwarder, deadline.Token);
            return await session.SendAsync(request, deadline.Token);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            var cause = exception.InnerException as ConnectionException;
            throw new TimeoutException(cause?.Message ?? $"no response within {_timeout.TotalSeconds:0} s", exception);
        }
    }
}
