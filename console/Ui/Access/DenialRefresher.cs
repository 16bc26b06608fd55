using System.Threading.Channels;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Hosting;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui.Access;

/// <summary>
/// Repeats the reviews that were denied, so that a new RoleBinding takes effect. All users share one rate limit and take
/// turns, so the load on the API server does not grow with the number of users or namespaces. Thread-safe.
/// </summary>
internal sealed class DenialRefresher(GrantReviewer reviewer, TimeProvider time, ILogger<DenialRefresher> logger)
    : BackgroundService
{
    public const int ReviewsPerSecond = 50;

    /// <summary>The users in <see cref="_turns"/>. Each has at most one entry there.</summary>
    private readonly ConcurrentDictionary<UserPermissions, Queue<ReadGrant>> _pending = new();
    private readonly Channel<UserPermissions> _turns = Channel.CreateUnbounded<UserPermissions>();

    /// <summary>Queues the reviews, unless earlier reviews of this user are still queued.</summary>
    public void Request(UserPermissions user, IEnumerable<ReadGrant> grants)
    {
        if (_pending.TryAdd(user, new Queue<ReadGrant>(grants)))
            _turns.Writer.TryWrite(user);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var user in _turns.Reader.ReadAllAsync(stoppingToken))
        {
            var pause = Task.Delay(TimeSpan.FromSeconds(1), time, stoppingToken);
            var grants = _pending[user];
            try
            {
                for (var sent = 0; sent < ReviewsPerSecond && grants.TryDequeue(out var grant); sent++)
                    await reviewer.ReviewAsync(user, grant, stoppingToken);
            }
            catch (KubernetesApiException failure)
            {
                // The denials stay, and the user's next request queues them again.
                logger.AccessReviewFailed(user.Name, failure.Message);
                grants.Clear();
            }

            if (grants.Count > 0)
                _turns.Writer.TryWrite(user);
            else
                _pending.TryRemove(user, out _);
            await pause;
        }
    }
}
