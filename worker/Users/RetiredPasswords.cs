using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Makes a change revoke a password that the responding broker does not report. That broker may have lost the password,
/// while the others still accept it.
/// </summary>
internal static class RetiredPasswords
{
    /// <summary>Returns the view of a name, with a password if the change retires one and has not removed it yet.</summary>
    public static UserView AssumeIn(UserView view, string name, ChangeRun run)
    {
        if (view.Iterations is not null || !IsRetired(name, run))
            return view;
        var isRemoved = run.Written<UserEffect.TakePassword>().Any(written => written.User == name);
        return isRemoved ? view : view with { Iterations = UserAuthentication.DefaultIterations };
    }

    private static bool IsRetired(string name, ChangeRun run)
    {
        if (((KafkaUser)run.Desired.Value).Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512)
            return CredentialsStatus.Read(run.Resource.Live)?.Previous is { Expired: true } expired
                && expired.UserName == name;
        return run.Request.Deltas.Any(delta =>
            delta is { Path: "spec.authentication.type", Before: { } type } && type.ValueEquals("scram-sha-512")
        );
    }
}
