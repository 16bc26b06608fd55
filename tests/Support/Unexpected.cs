using System.Runtime.CompilerServices;
using Xunit.Sdk;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Fails the test when the code under test calls a member of a fake that it should not need. The absence of such calls
/// is part of what the test verifies.
/// </summary>
internal static class Unexpected
{
    /// <summary>Returns the exception that the fake throws.</summary>
    /// <param name="member">The name of the called member, which the compiler supplies.</param>
    public static Exception Call([CallerMemberName] string member = "") =>
        FailException.ForFailure($"The code under test made an unexpected call to {member}.");
}
