using System.Net;
using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>Decides access reviews from a set of bindings. Thread-safe.</summary>
internal sealed class RbacFake : IAccessReviewer
{
    private readonly ConcurrentDictionary<Binding, bool> _bindings = new();

    public ConcurrentQueue<AccessReview> Reviews { get; } = new();

    public bool IsUnavailable { get; set; }

    /// <param name="subject">A user or a group.</param>
    /// <param name="namespace">Null for all namespaces.</param>
    /// <param name="kind">Null for all kinds.</param>
    public void Bind(string subject, string? @namespace, string? kind = null) =>
        _bindings[new Binding(subject, @namespace, kind)] = true;

    public void UnbindAll() => _bindings.Clear();

    public Task<bool> IsAllowedAsync(AccessReview review, CancellationToken cancellationToken)
    {
        if (IsUnavailable)
            throw new KubernetesApiException(HttpStatusCode.ServiceUnavailable, "Unreachable", "etcd is unavailable");
        Reviews.Enqueue(review);
        return Task.FromResult(
            _bindings.Keys.Any(binding =>
                (binding.Subject == review.User || review.Groups.Contains(binding.Subject))
                && (binding.Namespace is null || binding.Namespace == review.Namespace)
                && (binding.Kind is null || binding.Kind == review.Type.Kind)
            )
        );
    }

    private sealed record Binding(string Subject, string? Namespace, string? Kind);
}
