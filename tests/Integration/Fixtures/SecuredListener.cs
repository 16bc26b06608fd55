namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>The listeners of <see cref="SecuredKafka"/>. All of them use TLS.</summary>
public enum SecuredListener
{
    /// <summary>No authentication. The principal is <c>User:ANONYMOUS</c>.</summary>
    Tls,
    Mtls,
    Plain,
    ScramSha256,
    ScramSha512,
    OAuth,
}
