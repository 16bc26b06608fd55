using System.Text;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

/// <summary>The contents of a KafkaUser's Secret that a client needs. Immutable.</summary>
internal sealed record ClientCredentials(string UserName, string Password, string CaBundle)
{
    public static ClientCredentials Of(V1Secret secret)
    {
        return new ClientCredentials(Read("username"), Read("password"), Read("ca.crt"));

        string Read(string key) => Encoding.UTF8.GetString(secret.Data[key]);
    }

    /// <summary>Returns only the user name, so that no password reaches a log.</summary>
    public override string ToString() => UserName;
}
