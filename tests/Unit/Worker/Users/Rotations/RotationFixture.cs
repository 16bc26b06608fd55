using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Users.Rotations;

/// <summary>The user <c>checkout</c> with an ACL and a quota, in a cluster that accepts both credential types.</summary>
internal sealed class RotationFixture
{
    public const string Scram = "scram-sha-512";

    public const string Mtls = "mtls";

    public UserFixture Users { get; } = new();

    /// <summary>The manifest that was applied last.</summary>
    public DesiredResource Desired { get; set; } = null!;

    /// <param name="type">The authentication type; null for a user without a credential.</param>
    /// <param name="gracePeriod">Null for a user without graceful rotation.</param>
    /// <param name="extra">Further fields of <c>spec.authentication</c>, each with a leading comma.</param>
    public static DesiredResource User(
        string? type,
        string? gracePeriod = "5m",
        string topic = "orders",
        string extra = ""
    )
    {
        var rotation = gracePeriod is null ? "" : $$""","rotation":{"gracePeriod":"{{gracePeriod}}"}""";
        var authentication = type is null ? "" : $$""" "authentication":{"type":"{{type}}"{{rotation}}{{extra}} }, """;
        return World.User(
            $$"""
            {{authentication}} "quotas":{"requestPercentage":{{topic.Length}} },
            "acls":[{"resource":{"type":"topic","name":"{{topic}}"},"operations":["Write"]}]
            """
        );
    }

    /// <summary>Runs the test after the user has been created.</summary>
    public void Run(DesiredResource user, Func<Task> test) =>
        Users.Run(async () =>
        {
            await Users.ApplyObjectAsync(
                OrdersCluster(
                    """
                    {"version": "4.2.1", "authorization": {"type": "simple"}, "listeners": [
                      {"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} },
                      {"name": "tls", "port": 9094, "tls": true, "authentication": {"type": "mtls"} }] }
                    """
                )
            );
            var ca = CertificateAuthority.Create("orders clients CA v1", TimeSpan.FromDays(1000), Users.Now);
            await WriteSecretAsync(
                "orders-clients-ca-key",
                ("ca.crt", ca.CertificatesPem),
                ("ca.key", ca.Key.Reveal())
            );
            await WriteSecretAsync("provided", ("password", "first"));
            await ApplyAsync(user);
            await test();
        });

    public Task WriteSecretAsync(string name, params (string Key, string Text)[] files)
    {
        var data = files.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Text));
        return Users.ApplyObjectAsync(
            Of(
                ResourceType.Secrets,
                $$"""{"metadata": {"name": "{{name}}", "namespace": "streaming"}, "data": {{JsonSerializer.Serialize(data)}} }"""
            )
        );
    }

    /// <summary>Applies a manifest, or the last one again, and asserts that the change succeeds.</summary>
    public async Task ApplyAsync(DesiredResource? user = null)
    {
        Desired = user ?? Desired;
        var outcome = await Users.ApplyAsync(Desired);
        Assert.True(outcome is Outcome.Applied or Outcome.Unchanged, $"{outcome}");
    }

    public async Task RotateAsync(string request)
    {
        await Users.RotateAsync(request);
        await ApplyAsync();
    }

    /// <summary>Lets the Secret loop run for a time that, by default, includes the end of a grace period.</summary>
    public Task RunLoopsAsync(int seconds = 400) => Users.RunWithLoopsAsync(_ => Users.WaitAsync(seconds));

    public async Task EndGracePeriodAsync()
    {
        await RunLoopsAsync();
        await ApplyAsync();
    }

    /// <summary>Returns the change that the reconciler would request, or null.</summary>
    public async Task<Change?> PlanAsync()
    {
        var observed = UncachedObserver
            .ToObservedState(UserFixture.User, await Users.FindAsync(UserFixture.User))
            .WithView(World.OrdersCluster, await Users.Kafka.DescribeUsersAsync(null, default));
        return Planner.PlanOne(Desired, World.Commit, observed, null);
    }

    public async Task<KafkaUserStatus> StatusAsync() =>
        ResourceJson.Read<KafkaUser>((await Users.FindAsync(UserFixture.User))!.Json).Status!;

    /// <summary>Reads the Secret as a client does.</summary>
    public async Task<Login> ReadLoginAsync()
    {
        var secret = await Users.FindAsync(UserFixture.Secret);
        return SecretText.Read(secret, "user.crt") is { } chain
            ? new Login(Certificate.ReadAll(chain)[0].Subject["CN=".Length..], Password: null)
            : new Login(SecretText.Read(secret, "username")!, SecretText.Read(secret, "password"));
    }

    /// <summary>Returns whether a new connection authenticates and has exactly the ACL and the quota of the user.</summary>
    public async Task<bool> WorksAsync(Login login, string topic = "orders")
    {
        var view = (await Users.Kafka.DescribeUsersAsync(null, default)).GetValueOrDefault(login.Name, UserView.None);
        return (login.Password is null || Users.Accepts(login.Name, login.Password))
            && view.Acls.Select(acl => acl.Resource.Name).SequenceEqual([topic])
            && view.Quotas == new QuotaLimits { RequestPercentage = topic.Length };
    }

    /// <summary>Returns the names for which Kafka has a password, ACLs or quotas.</summary>
    public async Task<string[]> NamesInKafkaAsync() => [.. (await Users.Kafka.DescribeUsersAsync(null, default)).Keys];

    /// <param name="Password">Null for a certificate, whose common name is the name.</param>
    public sealed record Login(string Name, string? Password);
}
